/**
 * Visits the stored rooms of newly owned shards that must not wait until somebody needs them:
 * - A crash, or an earlier release, has left events after the last snapshot. Only these rules can apply them, so the room
 *   gets a snapshot while they still run.
 * - The room has moved to the version that is being undone. A later version would otherwise continue from there.
 */
import { Effect } from "effect"
import type { OwnedShard } from "../../core/standby/OwnedShard.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { duePerPage } from "../../protocol/Registry.ts"
import { ClusterStorage } from "../../services/ClusterStorage.ts"
import { shardOf, versionOf } from "../cluster/Ring.ts"
import type { Arrivals } from "./Arrivals.ts"
import { hasMoved, isReserved, restore, snapshotRow, wholeState } from "./RoomJournal.ts"
import type { RunnerContext, Shards } from "./Shards.ts"
import type { Storing } from "./Storing.ts"
import type { Versions } from "./Versions.ts"

export const everyMs = 1_000
const answerWithinMs = 2_000
const retryAfterMs = 5_000
const roomsAtOnce = 2

/** Succeeds with whether it has changed the room, and fails if it has to be tried again. */
type Visit = (shard: OwnedShard, room: RoomId) => Effect.Effect<boolean, unknown>

export const make = Effect.fnUntraced(
  function*(context: RunnerContext, shards: Shards, storing: Storing, versions: Versions, arrivals: Arrivals) {
    const { game, group, nowMs, undoVersion } = context
    // Not through `Storing`: a voter of 0.3.0 cannot answer, and that is no storage problem.
    const { rooms: storage } = yield* ClusterStorage
    /** Each epoch of a shard is another object. */
    const swept = new WeakSet<OwnedShard>()
    let failedAtMs = -Infinity

    const waiting = (): ReadonlyArray<OwnedShard> =>
      storage === undefined || nowMs() - failedAtMs < retryAfterMs
        ? []
        : [...shards.owned.values()].filter((shard) => !swept.has(shard))

    const journalOf = (room: RoomId) => Effect.flatMap(storing.journal(group, room), Effect.fromNullable)

    const finish: Visit = Effect.fnUntraced(function*({ lock, shard }, room) {
      const rows = yield* journalOf(room)
      const stored = hasMoved(rows) || wholeState(rows) !== null ? null : restore(game, rows)
      if (stored?._tag !== "ready") return false
      const written = storing.append(group, [snapshotRow(game, shard, lock.epoch, stored.state)])
      return yield* Effect.flatMap(written, Effect.fromNullable)
    })

    const undo: Visit = Effect.fnUntraced(function*(shard, room) {
      const rows = yield* journalOf(room)
      return hasMoved(rows) && (yield* arrivals.fetch(shard, room, rows)) !== null
    })

    /** Returns the number of rooms that it has changed. */
    const sweep = Effect.fnUntraced(function*(fresh: ReadonlyArray<OwnedShard>, from: string, visit: Visit) {
      const each = (room: RoomId): Effect.Effect<boolean, unknown> => {
        const shard = fresh.find((one) => one.shard === shardOf(group, room))
        const isDue = (): boolean => shards.owned.get(shard!.shard) === shard && !shards.rooms.has(room)
        return shard === undefined || isReserved(room)
          ? Effect.succeed(false)
          : shards.roomLocks.hold(room, Effect.suspend(() => isDue() ? visit(shard, room) : Effect.succeed(false)))
      }
      for (let count = 0, after: RoomId | null = null;;) {
        const query = { group: from, isUnfinished: from === group, after }
        const names: ReadonlyArray<RoomId> = yield* Effect.timeout(storage!.names(query), answerWithinMs)
        count += (yield* Effect.forEach(names, each, { concurrency: roomsAtOnce })).filter(Boolean).length
        if (names.length < duePerPage) return count
        after = names.at(-1)!
      }
    })

    const sweepAll = Effect.fnUntraced(function*(fresh: ReadonlyArray<OwnedShard>) {
      const finished = yield* sweep(fresh, group, finish)
      if (finished > 0) yield* Effect.annotateLogs(Effect.logInfo("interrupted rooms stored"), { rooms: finished })
      const sources = undoVersion === undefined ? [] : yield* Effect.flatMap(versions.sources, Effect.fromNullable)
      for (const from of sources.filter((one) => versionOf(one) === undoVersion)) {
        if (versions.isRunning(from)) {
          yield* Effect.annotateLogs(Effect.logWarning("undo is waiting for runners to stop"), { version: undoVersion })
          return yield* Effect.fail("running")
        }
        const rooms = yield* sweep(fresh, from, undo)
        yield* Effect.annotateLogs(Effect.logInfo("update undone"), {
          version: undoVersion,
          shards: fresh.length,
          rooms
        })
      }
      for (const shard of fresh) swept.add(shard)
    })

    return {
      /** Also true while the sweep cannot proceed. */
      isDone: (): boolean => waiting().length === 0,
      look: Effect.suspend(() => {
        const fresh = waiting()
        return fresh.length === 0
          ? Effect.void
          : Effect.catchAll(sweepAll(fresh), () => Effect.sync(() => failedAtMs = nowMs()))
      })
    }
  }
)
