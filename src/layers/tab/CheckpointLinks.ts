/** Subscribes a light client to its replica's checkpoints and keeps them. On a replica, it lists the subscribers. */
import { Context, Effect, Layer } from "effect"
import { Pacing } from "../../core/tab/checkpoints/Pacing.ts"
import { Assembler } from "../../core/tab/checkpoints/Parts.ts"
import { Rota } from "../../core/tab/checkpoints/Rota.ts"
import { CheckpointMessage, type CheckpointPart } from "../../protocol/Checkpoint.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { runner } from "../../services/node/Supervisor.ts"
import { PeerLinks } from "../../services/PeerLinks.ts"
import { inline } from "../network/queues/Subscribers.ts"
import { Company } from "./Company.ts"
import { Directory } from "./Directory.ts"
import { StoredCheckpoint } from "./StoredCheckpoint.ts"
import { type Channel, TabLinks } from "./TabLinks.ts"
import { TabRole } from "./TabRole.ts"
import { Tunnels } from "./Tunnels.ts"

/** A light client that takes checkpoints. The record is replaced when the client subscribes again. */
export interface Subscriber {
  readonly pacing: Pacing
  /** Opens when the client has confirmed a part, or is gone. */
  readonly confirmed: Effect.Latch
}

export class CheckpointLinks extends Context.Tag("hostless/tab/CheckpointLinks")<CheckpointLinks, {
  readonly rota: Rota
  readonly subscribers: ReadonlyMap<PeerId, Subscriber>
  /** Opens when the rota's next turn may have come closer. */
  readonly due: Effect.Latch
  readonly channel: Channel<CheckpointPart>
}>() {}

/** Lets the page's first view from another replica go ahead of the checkpoint, unless the tab has none. */
const firstViewMs = 250

const make = Effect.gen(function*() {
  const [links, directory, role, company] = yield* Effect.all([TabLinks, Directory, TabRole, Company])
  const stored = yield* StoredCheckpoint
  const { reject } = yield* PeerLinks
  const run = yield* runner("checkpoints")
  const tunnels = yield* Tunnels
  const rota = new Rota()
  const due = Effect.unsafeMakeLatch(false)
  let source: { readonly id: PeerId; readonly parts: Assembler; isAnswered: boolean } | null = null

  let replica: PeerId | null = null
  const subscribers = new Map<PeerId, Subscriber>()

  const list = (client: PeerId, isSubscribed: boolean): void => {
    subscribers.get(client)?.confirmed.unsafeOpen()
    if (isSubscribed) subscribers.set(client, { pacing: new Pacing(), confirmed: Effect.unsafeMakeLatch(false) })
    else subscribers.delete(client)
    if (isSubscribed) rota.add(client)
    else rota.remove(client)
    due.unsafeOpen()
    directory.set({ heirs: rota.size || undefined })
  }
  const channel: Channel<CheckpointMessage> = yield* links.channel(
    "checkpoints",
    CheckpointMessage,
    (from, message) => {
      if (message._tag === "received") return subscribers.get(from)?.confirmed.unsafeOpen()
      if (message._tag === "subscribe") return list(from, true)
      if (message._tag === "unsubscribe") return list(from, false)
      if (message.asks) channel.send(from, { _tag: "received" })
      if (source?.id !== from || role.phase() !== "light") return
      const checkpoint = source.parts.add(message)
      if (checkpoint === null) return
      if (checkpoint === "damaged") return void run(reject(from, "a checkpoint does not match its checksum"))
      source.isAnswered = true
      stored.replace(checkpoint)
      company.look(true)
      tunnels.copied()
    }
  )

  const subscribe = (): void => {
    if (source === null) return
    source.isAnswered = false
    channel.send(source.id, { _tag: "subscribe" })
  }
  const choose = (): void => {
    const server = role.phase() === "light" ? replica : null
    const id = server !== null && links.peer(server) !== undefined ? server : null
    if (id === (source?.id ?? null)) return
    if (source !== null) channel.send(source.id, { _tag: "unsubscribe" })
    source = id === null ? null : { id, parts: new Assembler(), isAnswered: false }
    if (id !== null) run(Effect.delay(Effect.sync(subscribe), stored.position() === null ? 0 : firstViewMs))
  }
  yield* links.watch(inline((change) => {
    if (change._tag === "down") {
      if (change.peerId === source?.id) source = null
      list(change.peerId, false)
    }
    choose()
  }))
  yield* role.watch(inline(choose))
  yield* tunnels.watch(inline((id) => {
    replica = id
    choose()
  }))
  // After a freeze, only a new checkpoint shows that this tab has missed nothing.
  company.onTick(() => {
    if (source?.isAnswered === true && company.lastSeen.away !== null) subscribe()
  })
  return CheckpointLinks.of({ rota, subscribers, due, channel })
})

export const layer = Layer.scoped(CheckpointLinks, make)
