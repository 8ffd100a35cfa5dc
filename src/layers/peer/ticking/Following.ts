/** A follower's handling of replicated events: it applies them, shows them, and acknowledges them. */
import { Effect } from "effect"
import { Unreadable } from "../../../core/data/codec/Bits.ts"
import { logsCodec, packHeld } from "../../../core/data/codec/Logs.ts"
import type { LogApplier } from "../../../core/replication/replica/LogApplier.ts"
import { headOf } from "../../../core/replication/RoomStore.ts"
import { RecordReader } from "../../../core/replication/updates/RecordFeed.ts"
import { matchesDigest } from "../../../core/room/Digests.ts"
import type * as Room from "../../../core/room/Room.ts"
import { mayIdle } from "../../../core/room/Stepless.ts"
import { wear, wornMax } from "../../../core/room/Wear.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { load } from "../../../games/Load.ts"
import type { Cut, Head } from "../../../protocol/Event.ts"
import type { PeerId, RoomId, Seq } from "../../../protocol/Ids.ts"
import { compare, equals, type ReignRef } from "../../../protocol/Reign.ts"
import type { LogEvents, ProgressMessage, ReplicationMessage } from "../../../protocol/Replication.ts"
import type { ElectionService } from "../../../services/Election.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import type { Links } from "../../../services/PeerLinks.ts"
import type { Deploying } from "./Deploying.ts"
import type { Desyncs } from "./Desyncs.ts"
import type { ReplicaJournal } from "./ReplicaJournal.ts"

type MessageOf<T> = Extract<ReplicationMessage, { readonly _tag: T }>

export interface Dependencies {
  readonly game: AnyGame
  readonly election: ElectionService
  readonly links: Links
  readonly logApplier: LogApplier
  readonly stored: ReplicaJournal
  readonly desyncs: Desyncs
  readonly deploying: Deploying
  /** A snapshot from this reign has replaced the room. */
  readonly restored: (state: Room.RoomState, reign: ReignRef) => void
  /** A message from another reign was ignored. */
  readonly fenced: (message: ReplicationMessage, sent: ReignRef) => void
}

const acknowledgement = (_tag: "held" | "holds", reign: ReignRef, held: ReadonlyArray<Cut>): ProgressMessage =>
  _tag === "holds"
    ? { _tag, bits: packHeld(reign.epoch, held) }
    : { _tag, reign, logs: held.map(({ room, seq }) => ({ room, seq })) }

/** A follower's answers about rooms that it lacks. */
const lacking = ({ logApplier: { rooms }, links, stored: { blocking, vouch } }: Dependencies) => ({
  reportMissing: Effect.fnUntraced(function*(from: PeerId, reign: ReignRef, room: RoomId, needsSnapshot = false) {
    if (!blocking.rooms.takeTurn(room, Monotonic.nowMs(yield* Effect.clock))) return
    const state = rooms.get(room)?.state
    const head = state === undefined || needsSnapshot ? null : { reign: state.reign, seq: state.seq }
    yield* links.send(from, "progress", { _tag: "missing", reign, room, head })
  }),

  decline: Effect.fnUntraced(function*(from: PeerId, reign: ReignRef, heads: ReadonlyArray<Head>, reason: string) {
    for (const head of heads.filter((one) => compare(one.reign, reign) <= 0)) {
      yield* blocking.block(head, reason)
      yield* vouch(links.send(from, "progress", { _tag: "declined", reign, room: head.room }))
    }
  })
})

/** Stores the rooms of a host that has other rules. */
const recording = (deps: Dependencies) => {
  const { logApplier, links, restored, stored: { adopt, followed, show, vouch } } = deps
  const reader = new RecordReader()
  const { reportMissing } = lacking(deps)
  return Effect.fnUntraced(function*(from: PeerId, { records, reign }: MessageOf<"records">) {
    const held: Array<Cut & { readonly shown: Seq }> = []
    for (const { room, shown, ...record } of records) {
      const state = reader.read(logApplier.rooms.get(room)?.state, record)
      // A state that these rules would run has to be validated, as a snapshot is.
      if (state?.room !== room || wear(state) > wornMax || logApplier.mayRun(state)) {
        yield* reportMissing(from, reign, room, true)
      } else if (adopt(state, reign)) {
        followed()
        restored(state, reign)
        held.push({ room, seq: state.seq, shown })
      }
    }
    if (held.length > 0) yield* vouch(links.send(from, "progress", acknowledgement("held", reign, held)))
    for (const { room, shown } of held) show(room, shown, reign.epoch)
  })
}

/** Returns the handler for the host's messages. */
export const make = (deps: Dependencies): (from: PeerId, message: ReplicationMessage) => Effect.Effect<void> => {
  const { desyncs, election, fenced, logApplier, game, stored: { adopt, show, vouch, vouchFor }, links, restored } =
    deps
  const { rooms } = logApplier
  const codec = logsCodec(game.Input)
  const { decline, reportMissing } = lacking(deps)
  const onRecords = recording(deps)

  const onEvents = Effect.fnUntraced(
    function*(from: PeerId, reign: ReignRef, logs: ReadonlyArray<LogEvents>, answer: "held" | "holds" | null) {
      const held: Array<{ readonly room: RoomId; readonly seq: Seq; readonly shown: Seq }> = []
      logApplier.prepare(logs)
      for (const log of logs) {
        const { digest, room, shown } = log
        // A deletion has its own queue, and may overtake the room's first event.
        if (log.events[0]?._tag === "opened" && deps.stored.deleted?.has(log.events[0])) continue
        const followed = logApplier.follow(reign, log)
        if (followed === "missing") yield* reportMissing(from, reign, room)
        else if (followed === "failed") yield* reportMissing(from, reign, room, true)
        else if (followed === "invalid") yield* links.reject(from, "an input does not match the game's schema")
        const state = rooms.get(room)?.state
        if (followed !== "held" || state === undefined) continue
        const { seq } = state
        if (digest !== null && digest.seq === seq) {
          if (matchesDigest(state, digest.hash)) desyncs.agreed(state)
          else {
            const found = yield* desyncs.found(state)
            yield* links.send(from, "progress", { _tag: "differs", reign, room, seq, ...found })
          }
        }
        held.push({ room, seq, shown })
      }
      if (held.length === 0) return
      if (answer !== null) {
        yield* vouchFor(held, (kept) => links.send(from, "progress", acknowledgement(answer, reign, kept)))
      }
      for (const { room, shown } of held) show(room, shown, reign.epoch)
    }
  )

  const onSnapshot = Effect.fnUntraced(function*(
    from: PeerId,
    { compared, reign, shown, snapshot }: MessageOf<"snapshot">
  ) {
    if (wear(snapshot) > wornMax) return yield* links.reject(from, "invalid room state")
    const loaded = logApplier.mayRun(snapshot) ? load(game, snapshot) : null
    if (loaded?._tag === "blocked") return yield* decline(from, reign, [headOf(snapshot)], loaded.reason)
    const { room, seq } = snapshot
    if (compared !== undefined) yield* desyncs.answered(compared)
    if (!adopt(snapshot, reign)) return
    if (loaded !== null) desyncs.agreed(snapshot)
    restored(snapshot, reign)
    yield* vouch(links.send(from, "progress", { _tag: "held", reign, logs: [{ room, seq }] }))
    show(room, shown, reign.epoch)
  })

  const onShown = ({ logs, reign }: MessageOf<"shown">): void => {
    for (const { room, seq } of logs) {
      // Events from another reign may not be part of the host's log.
      if (equals(rooms.head(room)?.reign ?? null, reign)) show(room, seq, reign.epoch)
    }
  }

  const isFollowed = (from: PeerId, said: ReignRef): boolean => {
    const { reign, role } = election.now()
    const follows = role === "peer" || election.awaitsHost()
    return follows && from === said.host && equals(reign, said)
  }

  const onPacked = (from: PeerId, message: MessageOf<"packed">): Effect.Effect<void> => {
    const said = codec.unpack(message.bits)
    if (said instanceof Unreadable) return links.reject(from, `packed events: ${said.reason}`)
    const reign = { epoch: said.epoch, host: from }
    return isFollowed(from, reign)
      ? onEvents(from, reign, said.logs, message.asks ? "holds" : null)
      : Effect.sync(() => fenced(message, reign))
  }

  return (from, message) => {
    if (message._tag === "packed") return onPacked(from, message)
    // Unlike a snapshot, these are not requested again, so they also count while the node doubts its host.
    const isOfHost = from === message.reign.host && equals(election.now().reign, message.reign)
    if (message._tag === "shown" && isOfHost && mayIdle(game)) return Effect.sync(() => onShown(message))
    if (message._tag === "blocked" && isOfHost) {
      return decline(
        from,
        message.reign,
        message.heads,
        "the host cannot load its state, or it is too large or not plain data"
      )
    }
    if (!isFollowed(from, message.reign)) return Effect.sync(() => fenced(message, message.reign))
    switch (message._tag) {
      case "events":
        return onEvents(from, message.reign, message.logs, "held")
      case "snapshot":
        return onSnapshot(from, message)
      case "records":
        return onRecords(from, message)
      case "blocked":
        return Effect.void
      case "shown":
        return Effect.sync(() => onShown(message))
    }
  }
}
