/**
 * Visits the stored rooms that must not wait until somebody needs them:
 * - Those of a newer version whose runners have gone. They return if that version is being undone, because a later deploy
 *   would otherwise continue them, and also if it has failed to migrate them.
 * - Those that an earlier release has stored without a state record.
 */
import { Effect } from "effect"
import type { OwnedShard } from "../../../core/cluster/OwnedShard.ts"
import { originOf } from "../../../core/host/RulesId.ts"
import { isUnused } from "../../../core/replication/updates/Namesakes.ts"
import { closedRooms } from "../../../core/replication/updates/Rollout.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { duePerPage } from "../../../protocol/Registry.ts"
import type { Fetch } from "../deploys/MigrationReceiver.ts"
import { isLive, type Namesake } from "../deploys/Namesakes.ts"
import { answered, type Transfers } from "../deploys/Transfers.ts"
import type { Versions } from "../deploys/Versions.ts"
import { KnownRegistry } from "../placement/KnownRegistry.ts"
import { shardOf, versionOf } from "../placement/Ring.ts"
import { isReserved } from "../rooms/RoomJournal.ts"
import type { Shards } from "../rooms/Shards.ts"
import type { Storing } from "../rooms/Storing.ts"
import type { RunnerContext } from "../RunnerContext.ts"

export const everyMs = 1_000
const roomsAtOnce = 2

/** Succeeds with whether the room counts for the log, and fails if it has to be tried again. */
type Visit = (shard: OwnedShard, one: Namesake) => Effect.Effect<boolean, unknown>

export const make = Effect.fnUntraced(function*(
  { game, group, undoVersion }: RunnerContext,
  shards: Shards,
  storing: Storing,
  { fetch, transfers, versions }: { readonly fetch: Fetch; readonly transfers: Transfers; readonly versions: Versions }
) {
  /** Each epoch of a shard is another object. All are swept again when the newer groups that have runners change, and for an undo. */
  let turn = { running: "", swept: new WeakSet<OwnedShard>(), closedVersion: 0 }
  ;(yield* KnownRegistry).watch(({ members }) => {
    const newer = members.flatMap((one) => versionOf(one.group) > game.version ? one.group : [])
    const running = [...new Set(newer)].sort().join()
    if (running !== turn.running) turn = { running, swept: new WeakSet(), closedVersion: 0 }
  })
  let undo = versions.undo()
  const waiting = (): ReadonlyArray<OwnedShard> => {
    if (undo !== versions.undo()) {
      undo = versions.undo()
      turn = { ...turn, swept: new WeakSet(), closedVersion: 0 }
    }
    return [...shards.owned.values()].filter((shard) => !turn.swept.has(shard))
  }

  const convert: Visit = (shard, one) =>
    one.needsSnapshot && one.problem === null && !one.isMoved
      ? Effect.as(transfers.put(shard, undefined, one.state!), true)
      : Effect.succeed(false)

  const takeBack: Visit = (shard, { last }) =>
    Effect.catchIf(
      Effect.as(fetch(shard, last.room), true),
      ({ reason }) => reason !== "away",
      () => Effect.succeed(false)
    )

  const keep: Visit = (shard, one) =>
    one.state?.stranded !== undefined && originOf(one.state)!.version <= game.version
      ? Effect.as(takeBack(shard, one), false)
      : Effect.succeed(isLive(one) && (one.state === null || !isUnused(one.state)))

  const sweep = Effect.fnUntraced(function*(fresh: ReadonlyArray<OwnedShard>, from: string, visit: Visit) {
    const each = (room: RoomId): Effect.Effect<boolean, unknown> => {
      const shard = fresh.find((one) => one.shard === shardOf(group, room))
      return shard === undefined || isReserved(room) ? Effect.succeed(false) : shards.roomLocks.hold(
        room,
        Effect.gen(function*() {
          if (shards.owned.get(shard.shard) !== shard || shards.rooms.has(room)) return false
          const one = yield* transfers.read(from, room)
          return one !== undefined && (yield* visit(shard, one))
        })
      )
    }
    for (let count = 0, after: RoomId | null = null;;) {
      const query = { group: from, isUnfinished: from === group, after }
      const names: ReadonlyArray<RoomId> = yield* answered(storing.rooms("journal", (all) => all.names(query)))
      count += (yield* Effect.forEach(names, each, { concurrency: roomsAtOnce })).filter(Boolean).length
      if (names.length < duePerPage) return count
      after = names.at(-1)!
    }
  })

  const warnOfWait = yield* Effect.once(
    Effect.annotateLogs(Effect.logWarning("undo is waiting for runners to stop"), { version: undoVersion })
  )

  const look = Effect.gen(function*() {
    const fresh = waiting()
    const { swept } = turn
    if (fresh.length === 0) return
    if (versions.undo() === "waiting") yield* warnOfWait
    for (const from of yield* answered(versions.others)) {
      const version = versionOf(from)
      if (version <= game.version || versions.isRunning(from)) continue
      const isUndo = versions.mayUndo(version)
      const details = { version, shards: fresh.length, rooms: yield* sweep(fresh, from, isUndo ? takeBack : keep) }
      if (isUndo) yield* Effect.annotateLogs(Effect.logInfo("update undone"), details)
      else if (details.rooms > 0) {
        turn.closedVersion = Math.max(turn.closedVersion, version)
        yield* Effect.annotateLogs(Effect.logWarning(closedRooms(version)), details)
      }
    }
    const rooms = yield* sweep(fresh, group, convert)
    if (rooms > 0) yield* Effect.annotateLogs(Effect.logInfo("rooms of an earlier release converted"), { rooms })
    for (const shard of fresh) swept.add(shard)
  })

  return {
    isDone: (): boolean => waiting().length === 0,
    closedRooms: (): string | null => turn.closedVersion > 0 ? closedRooms(turn.closedVersion) : null,
    isUndoing: (): boolean => versions.undo() === "begun" && waiting().length > 0,
    look: Effect.ignore(look)
  }
})
