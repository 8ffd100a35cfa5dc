/**
 * Reads and writes the rooms that are not in memory, in all groups. The storage's `transfer` is the single step at which a
 * room changes groups, and it succeeds for one group only. It needs the room to be released, or its shard to have no owner.
 * Hold the room's lock. Everything fails with `away` if it has to be tried again.
 */
import { Effect } from "effect"
import type { OwnedShard } from "../../../core/cluster/OwnedShard.ts"
import { isUnused, reservationOf, whyReserved } from "../../../core/replication/updates/Namesakes.ts"
import { phaseOf } from "../../../core/room/Phase.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { PlacementError } from "../../../services/cluster/RoomPlacement.ts"
import type { OutboxIndex } from "../archive/OutboxIndex.ts"
import { versionOf } from "../placement/Ring.ts"
import { away } from "../placement/RoomEntity.ts"
import { snapshotRow } from "../rooms/RoomJournal.ts"
import type { Shards } from "../rooms/Shards.ts"
import type { Storing } from "../rooms/Storing.ts"
import { undoneRow } from "../rooms/UndoneRows.ts"
import type { RunnerContext } from "../RunnerContext.ts"
import type { Namesake } from "./Namesakes.ts"
import * as Namesakes from "./Namesakes.ts"
import type { Versions } from "./Versions.ts"

const askStandbyEveryMs = 5
const standbyWithinMs = 1_000

export const answered = <A>(request: Effect.Effect<A | null>): Effect.Effect<A, PlacementError> =>
  Effect.filterOrFail(request, (found): found is A => found !== null, () => away)

export const succeeded = (request: Effect.Effect<boolean | null>): Effect.Effect<unknown, PlacementError> =>
  Effect.filterOrFail(request, (isDone) => isDone === true, () => away)

const positionsOf = (all: ReadonlyArray<Namesake>): string =>
  all.map(({ group, last, state }) => `${group} ${last.epoch} ${last.seq} ${state?.seq}`).join()

export type Transfers = ReturnType<typeof make>

export const make = (
  context: RunnerContext,
  shards: Shards,
  storing: Storing,
  { index, versions }: { readonly index: OutboxIndex | null; readonly versions: Versions }
) => {
  const { game, group, nowMs, rules } = context

  /** Undefined if the group has nothing of related rules under that name. */
  const read = Effect.fnUntraced(function*(from: string, room: RoomId) {
    const one = Namesakes.read(context, from, yield* answered(storing.journal(from, room)))
    const isWithdrawn = one?.hasInferredRules === true && versions.isWithdrawn(versionOf(from))
    return one && (isWithdrawn || Namesakes.isRelatedTo(rules, one)) ? one : undefined
  })

  const elsewhere = Effect.fnUntraced(function*(room: RoomId) {
    const found = yield* Effect.forEach(yield* answered(versions.others), (from) => read(from, room))
    return found.filter((one) => one !== undefined)
  })

  const unmigrated = Effect.fnUntraced(function*(room: RoomId) {
    const found: Array<Namesake> = []
    for (const from of yield* answered(versions.unmigrated)) {
      const one = Namesakes.read(context, from, yield* answered(storing.journal(from, room)))
      const reservation = one?.state && !one.isMoved ? reservationOf(game, versionOf(from), one.state) : null
      if (reservation === null || reservation.untilMs <= context.wallMs()) continue
      found.push({ ...one!, problem: whyReserved(game, reservation), lacksMigration: true })
    }
    return found
  })

  /** A standby that still had an earlier state of the room would continue from it after a takeover. */
  const awaitStandby = Effect.fnUntraced(function*(shard: OwnedShard) {
    for (const sinceMs = nowMs(); shard.hasStaleCopies;) {
      if (shards.owned.get(shard.shard) !== shard || nowMs() - sinceMs > standbyWithinMs) return yield* away
      shards.touch(shard)
      shards.flush()
      yield* Effect.sleep(askStandbyEveryMs)
    }
  })

  return {
    read,
    awaitStandby,

    /** This group is read last, because a transfer that has timed out may still bring the room here. */
    search: Effect.fnUntraced(function*(room: RoomId) {
      const all = [...yield* elsewhere(room), yield* read(group, room)].filter((one) => one !== undefined)
      if (!all.some(Namesakes.isLive)) all.push(...yield* unmigrated(room))
      return all.map((one) => versions.mayUndo(versionOf(one.group)) ? Namesakes.undoable(one, all, game.version) : one)
    }),

    /** Whether a search has missed nothing: no group that had just joined, and no room that moved past it. */
    isComplete: Effect.fnUntraced(function*(room: RoomId, found: ReadonlyArray<Namesake>) {
      yield* succeeded(storing.read)
      return positionsOf(yield* elsewhere(room)) === positionsOf(found.filter((one) => one.group !== group))
    }),

    /** Stores the state in this group, as the successor of `from`. */
    put: Effect.fnUntraced(function*(shard: OwnedShard, from: Namesake | undefined, state: RoomState) {
      const isSealed = from !== undefined && (from.isMoved || Namesakes.isReleased(from))
      const isTransfer = from !== undefined && (isSealed || from.group !== group)
      if (isTransfer || !phaseOf(state).isOwned) yield* awaitStandby(shard)
      if (index !== null) yield* succeeded(index.include(shard, state))
      const row = snapshotRow(game, shard.shard, shard.lock.epoch, state)
      if (!isTransfer) return void (yield* succeeded(storing.append(group, [row])))
      const { epoch, seq, shard: old } = from.last
      const request = { from: from.group, last: { shard: old, epoch, seq }, isSealed, to: group, row }
      yield* succeeded(storing.rooms("append", (all) => all.transfer(request)))
    }),

    /** Keeps a copy of a history that is about to be replaced. */
    setAside: Effect.fnUntraced(function*(shard: OwnedShard, { group: from, state }: Namesake, reason: string) {
      if (state === null || isUnused(state)) return
      const row = undoneRow(shard, state)
      yield* succeeded(storing.append(group, [row]))
      const details = {
        room: state.room,
        version: versionOf(from),
        reason,
        row: row.room,
        listedBy: "hostless rooms discarded"
      }
      yield* Effect.annotateLogs(Effect.logWarning("history set aside"), details)
    })
  }
}
