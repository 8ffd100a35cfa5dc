/**
 * Wakes the stored rooms that have something to do: those whose listing is due, and those that another group has left
 * with waiting effects.
 */
import { Effect } from "effect"
import { keepsTime } from "../../../core/room/RoomTime.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import * as Waker from "../../hosting/Waker.ts"
import type { Versions } from "../deploys/Versions.ts"
import { shardOf } from "../placement/Ring.ts"
import { isAbsent } from "../placement/RoomEntity.ts"
import type { Shards } from "../rooms/Shards.ts"
import type { Storing } from "../rooms/Storing.ts"
import type { Wake } from "../rooms/Waking.ts"
import type { RunnerContext } from "../RunnerContext.ts"
import { dueIn } from "./ArchiveRows.ts"
import type { OutboxIndex } from "./OutboxIndex.ts"

export const everyMs = 1_000
/** Rooms wake this early, so that their ticks reach the deadline on time. */
const aheadMs = 2_000
const wakesAtOnce = 3
/** Delay for a room that was refused for a lasting reason, such as a failed migration. */
const retryAfterMs = 30_000

export const make = (
  context: RunnerContext,
  shards: Shards,
  storing: Storing,
  { index, versions, wake }: { readonly index: OutboxIndex | null; readonly versions: Versions; readonly wake: Wake }
): Effect.Effect<void> => {
  const { game, group, nowMs } = context
  /** One for each group. */
  const wakers = new Map<string, Effect.Effect<void>>()
  const refusedAtMs = new Map<RoomId, number>()
  /** For each group without runners, its rooms with waiting effects that this runner has not loaded yet. */
  const orphans = new Map<string, Set<RoomId>>()

  const ring = (rooms: Iterable<RoomId>, isDone: (room: RoomId) => unknown = () => {}): Effect.Effect<void> =>
    Effect.forEach(
      [...rooms].filter((room) =>
        shards.owned.has(shardOf(group, room)) && !shards.rooms.has(room) && !refusedAtMs.has(room)
      ),
      (room) =>
        Effect.match(wake(room, undefined, "due"), {
          onSuccess: (hosted) => {
            // It may sleep again as soon as it has done its work, unless a client comes.
            hosted.usedAtMs = -Infinity
            isDone(room)
          },
          onFailure: (error) => {
            const { reason } = error
            if (isAbsent(error)) isDone(room)
            if (reason !== "away" && reason !== "too-many-rooms") refusedAtMs.set(room, nowMs())
          }
        }),
      { concurrency: wakesAtOnce, discard: true }
    )

  const options: Waker.Options = { aheadMs, wake: (rooms) => Effect.as(ring(rooms), true) }
  const wakeDue = (from: string): Effect.Effect<void> =>
    wakers.getOrInsertComputed(from, () => Waker.make({ due: dueIn(storing, from) }, context, options))

  const wakeOrphans = Effect.fnUntraced(function*(from: string, lists: OutboxIndex) {
    const rooms = orphans.get(from) ?? (yield* lists.roomsOf(from))
    if (rooms === null) return
    orphans.set(from, rooms)
    yield* ring(rooms, (room) => rooms.delete(room))
  })

  return Effect.gen(function*() {
    if (shards.owned.size === 0 || shards.isStopped) return
    for (const [room, atMs] of refusedAtMs) if (nowMs() - atMs > retryAfterMs) refusedAtMs.delete(room)
    if (keepsTime(game)) yield* wakeDue(group)
    for (const from of yield* versions.sources) {
      if (!versions.inherits(from)) orphans.delete(from)
      else {
        if (keepsTime(game)) yield* wakeDue(from)
        if (index !== null) yield* wakeOrphans(from, index)
      }
    }
  })
}
