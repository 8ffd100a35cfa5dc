/**
 * Wakes the stored rooms that have something to do: those whose listing is due, and those that another group has left
 * with waiting effects. The storage keeps listings in order of time, so rooms that sleep on cost nothing here.
 */
import { Effect } from "effect"
import { keepsTime } from "../../core/RoomTime.ts"
import { mainRoom, type RoomId } from "../../protocol/Ids.ts"
import { duePerPage, type DueRoom } from "../../protocol/Registry.ts"
import { shardOf } from "../cluster/Ring.ts"
import type { OutboxIndex } from "./OutboxIndex.ts"
import type { RunnerContext, Shards } from "./Shards.ts"
import type { Storing } from "./Storing.ts"
import type { Versions } from "./Versions.ts"
import type { Wake } from "./Waking.ts"

export const everyMs = 1_000
/** Rooms wake this early, so that their ticks reach the deadline on time. It must be less than `Sleep.restMs`. */
const aheadMs = 2_000
const pagesPerLook = 8
/** Rooms that fell due within this time do not wait behind a backlog, such as thousands of suspended rooms. */
const recentMs = 10_000
const wakesAtOnce = 3
/** Delay for a room that was refused for a lasting reason, such as a failed migration. */
const retryAfterMs = 30_000

export const make = (
  { game, group, nowMs, supervisor, wallMs }: RunnerContext,
  shards: Shards,
  storing: Storing,
  { index, versions, wake }: { readonly index: OutboxIndex | null; readonly versions: Versions; readonly wake: Wake }
): Effect.Effect<void> => {
  /** Where the last look stopped, so that rooms which cannot wake do not hide those behind them. */
  const cursors = new Map<string, DueRoom | null>()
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
          onFailure: ({ reason }) => {
            if (reason === "no-room") isDone(room)
            if (reason !== "away" && reason !== "too-many-rooms") refusedAtMs.set(room, nowMs())
          }
        }),
      { concurrency: wakesAtOnce, discard: true }
    )

  /** Returns where the next page begins: null after the last one, and undefined if the storage does not answer. */
  const wakePage = Effect.fnUntraced(function*(from: string, after: DueRoom | null) {
    const query = { group: from, untilMs: Math.round(wallMs()) + aheadMs, after }
    const due = yield* storing.rooms("journal", (all) => all.due(query))
    if (due === null) return undefined
    const wanted = due.filter(({ room, wakeAtMs }) => supervisor.retries.asleepUntilMs(room, wakeAtMs) <= wallMs())
    yield* ring(wanted.map(({ room }) => room))
    return due[duePerPage - 1] ?? null
  })

  const wakeDue = Effect.fnUntraced(function*(from: string) {
    const [sinceMs, beganMs] = [Math.round(wallMs()) - recentMs, nowMs()]
    for (let page = 0; page < pagesPerLook && nowMs() - beganMs < everyMs; page++) {
      const next = yield* wakePage(from, cursors.get(from) ?? null)
      if (next !== undefined) cursors.set(from, next)
      if (next == null) return
    }
    if (cursors.get(from)!.wakeAtMs < sinceMs) yield* wakePage(from, { wakeAtMs: sinceMs, room: mainRoom })
  })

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
