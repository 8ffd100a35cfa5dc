/** Describes a node's observations and decisions in sentences, as notes for a trace. */
import { Effect, Stream } from "effect"
import type { RoomState } from "../../../core/room/Room.ts"
import { mainRoom, type PeerId } from "../../../protocol/Ids.ts"
import type { Note } from "../../../protocol/Trace.ts"
import { Election, type Standing } from "../../../services/Election.ts"
import { Replica } from "../../../services/host/Replica.ts"
import { FailureDetector, type HealthChange } from "../../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { background } from "../../../services/node/Supervisor.ts"
import { inline } from "../../network/queues/Subscribers.ts"

type Words = Omit<Note, "atMs" | "kind">
type NameOf = (peer: PeerId) => string

const ofStanding = (self: string, { reign, role }: Standing, nameOf: NameOf): Words => {
  if (role === "electing" || reign === null) {
    return { role, label: "no host", detail: `${self} has no host.` }
  }
  const { epoch } = reign
  const does = role === "host" ? "hosts" : `follows ${nameOf(reign.host)}`
  return {
    role,
    epoch,
    host: reign.host,
    label: role === "host" ? `hosts, epoch ${epoch}` : does,
    detail: `${self} ${does} in epoch ${epoch}.`
  }
}

const ofHealth = (self: string, change: HealthChange, nameOf: NameOf): Words | null => {
  if (change._tag === "up" || change.peerId === null) return null
  const about = change.peerId
  const other = nameOf(change.peerId)
  if (change._tag === "suspected") {
    return {
      about,
      label: `suspects ${other}`,
      detail: `${self} suspects ${other}: no heartbeats are arriving.`
    }
  }
  if (change._tag === "recovered") return { about, label: `hears ${other}`, detail: `${self} hears ${other} again.` }
  return change._tag === "down" && change.reason !== "renewed"
    ? { about, label: `${other} is gone`, detail: `${self}'s link to ${other} is down (${change.reason}).` }
    : null
}

/** Passes a note to `note` for each notable event, until the scope closes. */
export const narrate = Effect.fnUntraced(function*(nameOf: NameOf, note: (note: Omit<Note, "atMs">) => void) {
  const [{ peerId }, election, detector, replica] = yield* Effect.all([
    NodeIdentity,
    Election,
    FailureDetector,
    Replica
  ])
  const self = nameOf(peerId)
  const say = (words: Words | null): void => void (words && note({ kind: "state", ...words }))
  let stood = ""
  yield* election.watch(
    inline((standing) => {
      const words = ofStanding(self, standing, nameOf)
      if (words.detail !== stood) say(words)
      stood = words.detail
    })
  )
  yield* detector.watch(inline((change) => say(ofHealth(self, change, nameOf))))
  let ticked: RoomState["reign"]["epoch"] | null = null
  yield* replica.follow(mainRoom, ({ epoch, state: { clock, lineage } }) => {
    if (epoch === ticked || clock === lineage.at(-1)!.clock) return
    ticked = epoch
    say({ label: "first tick", detail: `${self} shows tick ${clock}, its first of epoch ${epoch}.` })
  })
  yield* background(
    "trace loss notes",
    Stream.runForEach(replica.notices, (notice) =>
      Effect.sync(() =>
        notice._tag === "lost" &&
        say({
          label: `loses ${notice.lost.ticks} ticks`,
          detail: `${self} notifies its players that ${notice.lost.ticks} ticks were rolled back.`
        })
      ))
  )
})
