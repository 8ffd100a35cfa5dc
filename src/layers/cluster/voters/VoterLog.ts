/** One runner's copy of the cluster's Raft log. It translates between voter ids and links, and keeps the roster. */
import { Effect, Schema } from "effect"
import * as Leading from "../../../core/cluster/voters/Leading.ts"
import { change, entryOf, type Situation } from "../../../core/cluster/voters/Roster.ts"
import { isJoint } from "../../../core/raft/Configuration.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import { GroupId, type PeerId } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { formats, formatUpTo, refusingNewer } from "../../../protocol/StoredFormat.ts"
import { type LogReport, Roster, type VoterChange } from "../../../protocol/Voters.ts"
import { MessageQueues } from "../../../services/MessageQueues.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import type { Notes } from "../../consensus/raft/Applied.ts"
import * as RaftLogLinks from "../../consensus/raft/RaftLogLinks.ts"
import { KnownRegistry } from "../KnownRegistry.ts"
import { StorageMachine } from "../StorageMachine.ts"
import type { Known } from "./KnownVoters.ts"
import type { Opened } from "./VoterDisk.ts"

/** The Raft group of every cluster that an earlier release founded. Their ids end with it. */
export const olderGroup = GroupId.make("runners")

const format = formats.voters
const readNote = refusingNewer(
  bodyReader(Schema.Struct({ format: formatUpTo(format), roster: Roster })),
  "The cluster's list of voters",
  format
)
export const noteOf = (roster: Roster): Uint8Array => encodeBody({ format, roster }, "msgpack")

class RosterNotes implements Notes {
  constructor(public roster: Roster) {}
  readonly restore = (note: Uint8Array): void => void (this.roster = readNote(note)?.roster ?? this.roster)
  readonly apply: Notes["apply"] = ({ body }) => this.restore(body)
  readonly snapshot = (): Uint8Array => noteOf(this.roster)
}

/**
 * Frames name their sender and recipient by voter id, unless that is the peer id. A frame for a disk that used to be at
 * this address is dropped, and so is one from a copy of a voter's disk.
 */
const channelOf = Effect.fnUntraced(function*(self: PeerId, group: GroupId, known: Known) {
  const [{ peerId }, links, queues] = yield* Effect.all([NodeIdentity, PeerLinks, MessageQueues])
  return {
    self,
    send: (to, message) => {
      const link = known.linkOf(to)
      return link === undefined
        ? Effect.void
        : links.send(link, "raft", {
          group,
          message,
          ...(self !== peerId && { from: self }),
          ...(to !== link && { to })
        })
    },
    take: Effect.map(queues.take("raft"), (all) =>
      all.flatMap(({ from: link, message }) => {
        const { from = link, to = peerId } = message
        return to === self && known.own?.self.id === self && known.linkOf(from) === link ? [{ from, message }] : []
      })),
    linkOf: (id) => known.linkOf(id) ?? id
  } satisfies RaftLogLinks.Channel as RaftLogLinks.Channel
})

export type VoterLog = Effect.Effect.Success<ReturnType<typeof run>>

/** Runs until the scope closes. `changed` is called when the result of `report` has changed. */
export const run = Effect.fnUntraced(function*(
  { id, origin, storage }: Opened,
  known: Known,
  options: Partial<RaftLogLinks.Options>,
  changed: () => void
) {
  const registry = yield* KnownRegistry
  const nowMs = yield* Monotonic.reader
  const machine = new StorageMachine(nowMs)
  const notes = new RosterNotes(origin.founders.map(entryOf))
  const group = options.group ?? (origin.id.endsWith(olderGroup) ? olderGroup : origin.id)
  let turned = (): void => {}
  const { log, node } = yield* RaftLogLinks.run({ snapshotEvery: 2_048, committedMax: 1, ...options, group }, {
    storage,
    machine,
    notes,
    channel: yield* channelOf(id, group, known),
    turned: () => turned()
  })
  const { raft } = node

  const isSettled = () => raft.configurationIndex <= raft.commit && !isJoint(raft.configuration)
  const report = (): LogReport => ({
    origin,
    isEmpty: raft.lastIndex === 0,
    term: raft.term,
    leader: raft.leader,
    configuration: raft.configuration,
    configurationIndex: raft.configurationIndex,
    isSettled: isSettled(),
    roster: notes.roster
  })
  let last = report()
  /** On the leader, the last entry that may hold a roster. Its own roster is current once that is applied. */
  let notedAt = raft.lastIndex
  turned = () => {
    registry.recall(machine.store.registry)
    const now = report()
    if (now.term !== last.term || now.leader !== last.leader) notedAt = raft.lastIndex
    const isSame = (Object.keys(now) as Array<keyof LogReport>).every((key) => now[key] === last[key])
    last = now
    if (!isSame) changed()
  }

  let linked: ReadonlySet<PeerId> = new Set()
  /** Call when a presence has arrived or a link has gone. */
  const relink = (): void => {
    const before = linked
    const ids = [...known.peers.values()].map(({ self }) => self.id)
    linked = new Set(ids.filter((one) => one !== id && known.linkOf(one) !== undefined))
    for (const one of before) if (!linked.has(one)) node.linkDown(one)
    for (const one of linked) if (!before.has(one)) node.linkUp(one)
  }
  relink()

  /** Null unless this node leads and may change the roster now. */
  const situation = (): Situation | null => {
    if (!raft.isEstablished || last.leader !== id || node.applied.index < notedAt || !isSettled()) return null
    const others = known.live().filter(({ hasDisk, self }) => hasDisk && known.linkOf(self.id) === self.peerId)
    const live = [known.own!, ...others].map(({ self }) => self)
    return { roster: notes.roster, configuration: raft.configuration, live }
  }
  const record = (roster: Roster): boolean => {
    const isNoted = node.note(noteOf(roster))
    if (isNoted) notedAt = raft.lastIndex
    return isNoted
  }

  /** On the leader, takes the next step towards the roster. */
  const lead = (): void => {
    const now = situation()
    const step = now && Leading.next(now, (peer) => node.hasCaughtUp(peer) && known.linkOf(peer) !== undefined)
    if (step?._tag === "record") record(step.roster)
    if (step?._tag === "configure") raft.change(step.request)
  }

  /** Returns null once the request is committed, or the reason for refusing it. Fails if it should be sent again. */
  const request = Effect.fnUntraced(function*(wanted: VoterChange) {
    const roster = change(yield* Effect.fromNullable(situation()), wanted)
    if (typeof roster === "string") return roster
    if (!record(roster)) return yield* Effect.fail("busy")
    const { lastIndex, term } = raft
    yield* Effect.repeat(Effect.sleep(10), { until: () => node.applied.index >= lastIndex || raft.term !== term })
    return raft.term === term ? null : yield* Effect.fail("deposed")
  })

  return { log, node, machine, report: () => last, relink, lead, request }
})
