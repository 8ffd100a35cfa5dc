/** Decides when a tab that was closed or frozen may host again (see `core/tab/LastSeenPeers`), and stores what that needs. */
import { Effect, Layer, Schema } from "effect"
import { connectMs, type Facts } from "../../core/tab/Joining.ts"
import { LastSeenPeers, type Peer } from "../../core/tab/LastSeenPeers.ts"
import { type Linked, listenMsAfter } from "../../core/tab/Settings.ts"
import { PeerId } from "../../protocol/Ids.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { Election } from "../../services/Election.ts"
import { FailureDetector, type PeerHealth } from "../../services/FailureDetector.ts"
import { every, organ } from "../../services/Organs.ts"
import { PeerLinks } from "../../services/PeerLinks.ts"
import { Replica } from "../../services/Replica.ts"
import { heldRooms } from "../clients/HeldRooms.ts"
import { HeldBack } from "../election/HeldBack.ts"
import { Awaited } from "../health/Awaited.ts"
import { put, type Store } from "./Store.ts"

const keys = { linked: "company", present: "present" }
const lookEveryMs = 100
/** Tabs that are open are normally found within this time, so the player is not asked about them earlier. */
const askAfterMs = 4_000
/** A shorter freeze is not shown to the player while there is a host. */
const noticedMs = 3_000

export interface Options {
  /** Whether the transport is still connecting to other nodes. A returning tab then waits for them. */
  readonly isConnecting?: (() => boolean) | undefined
  /** Whether the player has chosen, since the last call, to continue without the absent players. */
  readonly takeChoice?: (() => boolean) | undefined
  /** Called whenever the wait changes. */
  readonly onWait?: ((wait: Pick<Facts, "absent" | "isReconnecting">) => void) | undefined
}

const valueIn = (store: Store, key: string): Effect.Effect<unknown> =>
  Effect.match(store.read(key), { onSuccess: ([entry]) => entry?.[1], onFailure: () => null })

const isIds = Schema.is(Schema.Array(PeerId))

/** Records whether the node has peers, which decides how long it listens after a reload. */
const linkRecord = (store: Store) =>
  Effect.flatMap(PeerLinks, (links) =>
    links.watch(() =>
      Effect.flatMap(links.peers, ({ length }) => {
        const linked: Linked = length > 0 ? "last" : "earlier"
        return Effect.ignore(store.write([put(keys.linked, linked)], false))
      })
    ))

/** The players at these nodes. A node without a known player counts as one without a name. */
const namesAt = (nodes: ReadonlyArray<PeerId>) =>
  Effect.map(Effect.flatMap(Replica, heldRooms), (rooms) => {
    const seats = rooms.flatMap((room) => room.seats).filter(({ profile }) => profile.bot !== true)
    return nodes.map((id) => seats.findLast(({ node }) => node === id)?.profile.name ?? null)
  })

/** `before` goes below the engine and `after` above it. A committed game needs neither wait, since it has a majority. */
export const make = Effect.fnUntraced(function*(store: Store, self: PeerId, isCommitted: boolean, options: Options) {
  const [wasLinked, present] = [yield* valueIn(store, keys.linked), yield* valueIn(store, keys.present)]
  const linked: Linked = wasLinked === undefined ? "never" : wasLinked === "earlier" ? "earlier" : "last"
  const clock = yield* Effect.clock
  // The monotonic clock of a phone stops while it sleeps.
  const nowMs = (): number => clock.unsafeCurrentTimeMillis()
  const lastSeen = new LastSeenPeers(self, isIds(present) ? present : [], nowMs())
  let [awaited, heardWithinMs] = [[] as ReadonlyArray<PeerId>, Infinity]

  const peersOf = (health: ReadonlyMap<PeerId, PeerHealth>): ReadonlyMap<PeerId, Peer> =>
    new Map(Array.from(health, ([id, { awaits = [], rttMs, silentMs, state }]) => [
      id,
      { awaits, isHeard: state === "up" && rttMs !== null && silentMs < heardWithinMs }
    ]))
  const isConnecting = (): boolean =>
    lastSeen.away !== null && nowMs() - lastSeen.backAtMs < connectMs && options.isConnecting?.() === true
  const isHeldBack = (health: ReadonlyMap<PeerId, PeerHealth>): boolean => {
    lastSeen.look(nowMs())
    if (lastSeen.away === null) return false
    return lastSeen.absent(peersOf(health)).length > 0 ||
      (lastSeen.away === "closed" && linked !== "never" && isConnecting())
  }

  const watch = Effect.gen(function*() {
    const [election, detector, replica] = [yield* Election, yield* FailureDetector, yield* Replica]
    const { beatEveryMs, suspectAfterMs } = yield* ClusterConfig
    heardWithinMs = Math.max(1_000, 4 * beatEveryMs)
    lastSeen.suspectAfterMs = suspectAfterMs
    const position = Effect.map(heldRooms(replica), (rooms) => rooms.reduce((sum, { seq }) => sum + seq, 0))
    const last = { position: yield* position, record: JSON.stringify(present), wait: "" }
    const look = Effect.gen(function*() {
      lastSeen.look(nowMs())
      const [peers, now] = [peersOf(yield* detector.health), yield* position]
      const hasHost = election.now().role !== "electing"
      if (hasHost && now !== last.position) lastSeen.played(peers, nowMs())
      last.position = now
      if (options.takeChoice?.() === true) lastSeen.dismiss()
      awaited = lastSeen.absent(peers)
      const isAsking = awaited.length > 0 && !hasHost && nowMs() - lastSeen.backAtMs >= askAfterMs && !isConnecting()
      const isReconnecting = lastSeen.away === "frozen" && (!hasHost || lastSeen.frozenForMs >= noticedMs)
      const wait = { absent: isAsking ? yield* namesAt(awaited) : null, isReconnecting }
      if (JSON.stringify(wait) !== last.wait) options.onWait?.(wait)
      last.wait = JSON.stringify(wait)
      const record = lastSeen.record(peers)
      if (JSON.stringify(record) === last.record) return
      last.record = JSON.stringify(record)
      unsaved = record
      changed.unsafeOpen()
    })
    let unsaved: ReadonlyArray<PeerId> = []
    const changed = Effect.unsafeMakeLatch(false)
    // A slow disk must not look like a freeze, so the record is written by another fiber.
    const save = Effect.suspend(() => {
      changed.unsafeClose()
      return Effect.ignore(store.write([put(keys.present, unsaved)], false))
    })
    yield* organ("company record", Effect.forever(changed.whenOpen(save)))
    yield* organ("company", every(lookEveryMs, look))
  })

  return {
    listenMs: listenMsAfter[linked],
    before: Layer.merge(Layer.succeed(HeldBack, isHeldBack), Layer.succeed(Awaited, () => awaited)),
    after: Layer.scopedDiscard(Effect.zipRight(linkRecord(store), Effect.unless(watch, () => isCommitted)))
  }
})
