/**
 * `Replica` for committed games. It applies committed entries and publishes the result immediately, because a committed
 * entry is never undone.
 */
import { Effect, Layer, PubSub, Stream } from "effect"
import { loggable } from "../../../core/data/text/Thrown.ts"
import { LogLimiter } from "../../../core/network/admission/LogLimiter.ts"
import { CommittedReigns } from "../../../core/replication/replica/CommittedReigns.ts"
import * as Losses from "../../../core/replication/replica/Losses.ts"
import { held, weigh } from "../../../core/replication/replica/Weighing.ts"
import * as Nonces from "../../../core/room/Nonces.ts"
import * as Room from "../../../core/room/Room.ts"
import { countMax, type RoomId, type Seq } from "../../../protocol/Ids.ts"
import { equals } from "../../../protocol/Reign.ts"
import { RaftGroup } from "../../../services/consensus/RaftGroup.ts"
import { Election } from "../../../services/Election.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { Replica, type ReplicaService } from "../../../services/host/Replica.ts"
import { FailureDetector } from "../../../services/network/FailureDetector.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import * as RoomEnds from "../../hosting/RoomEnds.ts"
import { ShownRooms } from "../../hosting/ShownRooms.ts"
import { undoneMessage } from "../../hosting/UndonePlay.ts"
import { Deploys } from "./Deploys.ts"
import { Rooms } from "./Rooms.ts"

/** Logs the parts of a committed log that this node cannot use. A leader reports the rooms that it strands. */
const reportRoomProblems = Effect.fnUntraced(function*(nowMs: () => number) {
  const rooms = yield* Rooms
  const run = yield* runner("blocked rooms")
  const limiter = new LogLimiter()
  const log = (line: string, details: object): void => {
    const admitted = limiter.admit(JSON.stringify(details), nowMs())
    if (admitted !== null) run(Effect.annotateLogs(Effect.logError(line), { ...details, ...admitted }))
  }
  const hidden = (room: RoomId): void => {
    const { all, blocked } = rooms.log()!
    const problem = blocked.get(room)
    if (problem == null || all.rooms.get(room)?.stranded !== undefined) return
    log("a stored room cannot be read, so it is kept and stays closed", { room, reason: loggable(problem) })
  }
  const restored = (): void => rooms.log()?.blocked.forEach((_, room) => hidden(room))
  const skipped = (): void =>
    log("an entry of the Raft log cannot be decoded, and is skipped as in earlier releases", {})
  rooms.watch({ hidden, restored, skipped })
  // The stored log may have been applied already.
  restored()
  if (rooms.log()?.hasSkipped === true) skipped()
})

/** A match whose rooms are not known yet must not lose against one that a newcomer has just begun. */
const awaited = { seated: true, seq: countMax as Seq }

const inputsSince = (before: Room.RoomState | undefined, { seats }: Room.RoomState): number => {
  const known = new Map(before?.seats.map(({ lastInput, seat }) => [seat, lastInput]))
  return seats.reduce((sum, { lastInput, seat }) => sum + Math.max(0, lastInput - (known.get(seat) ?? 0)), 0)
}

export const layer = Layer.scoped(
  Replica,
  Effect.gen(function*() {
    const game = yield* CurrentGame
    const election = yield* Election
    const detector = yield* FailureDetector
    const group = yield* RaftGroup
    const rooms = yield* Rooms
    const nowMs = yield* Monotonic.reader

    const notices = yield* PubSub.sliding<Stream.Stream.Success<ReplicaService["notices"]>>(64)
    const reigns = new CommittedReigns()
    const counters = { framesFenced: 0, inputsApplied: 0, regressions: 0, lossesTold: 0 }
    /**
     * The last state published to clients. After a change of group it comes from the old log until this node has caught
     * up with the new one.
     */
    const shown = new Map<RoomId, Room.RoomState>()
    const shownRooms = new ShownRooms((room) => shown.get(room))
    /** Whether any published state has been undone since the last host change. */
    let parted = false
    /** The log under the present host, and under the one before. Only within one log is nothing ever lost. */
    const logs: Record<"hosted" | "before", ReturnType<typeof rooms.log>> = { hosted: null, before: null }
    const run = yield* runner("undone play reporter")

    const reportEnd = yield* RoomEnds.make(notices)
    const show = (state: Room.RoomState): void => {
      const before = shown.get(state.room)
      if (before !== undefined) {
        // Still catching up: clients have already seen a later state.
        if (Room.compareHeads(state, before) <= 0) return
        if (Room.follows(state, before)) {
          const why = state.predecessor?.why
          if (why !== undefined) reportEnd({ room: state.room, why, fault: null })
        } else if (
          state.seed !== before.seed || !Room.contains(state, before) || Nonces.forkedAt(before, state) !== null
        ) {
          parted = true
          counters.lossesTold++
          const lost = Losses.lost(game, before, state, state.reign)
          notices.unsafeOffer({ _tag: "lost", room: state.room, lost })
          if (before.nextSeat > 1) run(Effect.annotateLogs(Effect.logWarning(undoneMessage), { room: state.room }))
        } else if (state.clock < before.clock) counters.regressions++
      }
      shown.set(state.room, state)
      shownRooms.publish(state)
      if (state.why === "closed" && before !== undefined && before.why === undefined) {
        reportEnd({ room: state.room, why: "closed", fault: null })
      }
      if (state.ended) shown.delete(state.room)
    }

    yield* reportRoomProblems(nowMs)
    rooms.watch({
      ended: reportEnd,
      applied: (state) => {
        counters.inputsApplied += inputsSince(shown.get(state.room), state)
        show(state)
      },
      hidden: (room) => shown.delete(room),
      restored: () => {
        // A log that has only just begun says nothing about the rooms.
        if (rooms.present().size + rooms.log()!.blocked.size === 0) return
        for (const room of shown.keys()) if (!rooms.present().has(room)) shown.delete(room)
        for (const state of rooms.present().values()) show(state)
      },
      reigned: (reign, cause) => {
        const change = reigns.began(reign, cause, nowMs())
        if (change !== null) {
          const nothingLost = !parted && cause !== "heal" && logs.before === rooms.log()
          notices.unsafeOffer({ _tag: "host-changed", change: { ...change, nothingLost } })
        }
        parted = false
      }
    })

    yield* election.watch(({ reign, role }) =>
      Effect.gen(function*() {
        if (role !== "electing") {
          if (equals(reign, reigns.newest ?? null)) reigns.found()
          logs.hosted = rooms.log()
          return
        }
        logs.before = logs.hosted
        const host = reign === null ? undefined : (yield* detector.health).get(reign.host)
        reigns.lost(nowMs() - (host?.silentMs ?? 0))
      })
    )
    const stored = (): Iterable<Room.RoomState> => rooms.log()?.all.rooms.values() ?? []
    yield* election.weigh(() => rooms.awaiting() === null ? weigh(stored()) : awaited)
    yield* detector.tellHeld(() => election.now().role === "electing" ? 0 : held(stored()))
    // Published state is committed, so any majority of the voters holds it.
    yield* election.holders(() => {
      const place = group.now()
      return new Set([...place?.voters ?? [], ...place?.learners ?? []])
    })

    const inOrder = () => [...rooms.present().values()].sort((a, b) => a.room < b.room ? -1 : 1)
    return {
      rooms: Effect.sync(inOrder),
      state: (room) => Effect.sync(() => rooms.present().get(room) ?? null),
      now: (room) => rooms.present().get(room) ?? null,
      shown: (room) => shownRooms.stream(room),
      follow: (room, listener) => shownRooms.follow(room, listener),
      barred: () => Effect.never,
      trouble: () => null,
      // Any room may have changed.
      track: () => () => null,
      update: (yield* Deploys).status,
      notices: Stream.fromPubSub(notices),
      reigns: Effect.sync(() => reigns.statuses),
      counters: Effect.sync(() => ({ ...counters }))
    }
  })
)
