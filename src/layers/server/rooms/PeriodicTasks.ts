/** A runner's periodic tasks: ticking rooms, writing the journal and checking states. */
import { Duration, Effect } from "effect"
import type { RoomState } from "../../../core/room/Room.ts"
import { isLargeRow } from "../../../protocol/JournalLimits.ts"
import type { JournalRow } from "../../../protocol/Registry.ts"
import { idleMs } from "../../../services/node/Activity.ts"
import * as NodeLabels from "../../../services/node/NodeLabels.ts"
import { Pace, ticksBehindMax } from "../../hosting/Pace.ts"
import * as StateAudit from "../../hosting/StateAudit.ts"
import { select } from "../../network/queues/Select.ts"
import type { OutboxIndex } from "../archive/OutboxIndex.ts"
import type { RunnerContext } from "../RunnerContext.ts"
import type { Write } from "./ActionWrites.ts"
import type { HostedRoom } from "./HostedRoom.ts"
import type { Shards } from "./Shards.ts"
import type { Storing } from "./Storing.ts"

/** Size at which a journal write is cut off; the remaining rooms wait for the next. */
const writeBytesMax = 256 * 1024

/**
 * One ticker drives all rooms. It sleeps after every tick, even when late, so that incoming messages get processed.
 * Ticks are aligned to the wall clock, so that a peer of several runners wakes once for all of them; correctness does
 * not depend on this.
 */
export const ticking = Effect.fnUntraced(
  function*({ game, nowMs, post }: RunnerContext, shards: Shards, afterwards: () => void) {
    const periodMs = 1_000 / game.tickRate
    const pace = new Pace(periodMs, yield* NodeLabels.ofMetrics)
    const clock = yield* Effect.clock
    const lastDueMs = (): number => nowMs() - clock.unsafeCurrentTimeMillis() % periodMs
    for (let dueMs = lastDueMs();; dueMs += periodMs) {
      for (let rest = post.activity.rest(0, idleMs); rest !== null; rest = post.activity.rest(0, idleMs)) {
        pace.paused()
        yield* rest
        dueMs = lastDueMs() + periodMs
      }
      yield* clock.sleep(Duration.millis(Math.max(1, Math.round(dueMs - nowMs()))))
      if (nowMs() - dueMs > ticksBehindMax * periodMs) dueMs += Math.floor((nowMs() - dueMs) / periodMs) * periodMs
      pace.ticked(nowMs())
      shards.tickAll()
      shards.flush()
      afterwards()
    }
  }
)

/** Writes the pending events of rooms in one batch, and each large row apart. Must not run concurrently with itself. */
export const journaling =
  (
    { group, nowMs, replays }: RunnerContext,
    shards: Shards,
    { append, mayAppend, probedAtMs }: Storing,
    index: OutboxIndex | null
  ): Write =>
  (rooms, writeApart) =>
    Effect.suspend(() => {
      if (!mayAppend()) return Effect.succeed(false)
      const atMs = nowMs()
      const probedMs = probedAtMs()
      /** Each write carries the lists that have changed, because a room must not be stored before its list. */
      const write = (taken: ReadonlyMap<HostedRoom, JournalRow>): Effect.Effect<boolean> => {
        const lists = index?.rows()
        const rows = [...taken.values(), ...lists?.rows ?? []]
        if (rows.length === 0) return Effect.succeed(false)
        // Clients see a move after this, so a replay lacks none that was shown.
        const stored = replays === undefined ? append(group, rows) : Effect.tap(
          append(group, rows),
          (isKept) => isKept ? replays.save([...taken].flatMap(([room, row]) => room.recordedUpTo(row))) : Effect.void
        )
        return Effect.map(stored, (isKept) => {
          if (isKept === true) lists?.stored()
          for (const [room, row] of taken) {
            room.journal.written(row, isKept === true)
            room.noteWrite(isKept === true, probedMs)
            if (shards.owned.get(row.shard) === room.shard) shards.touch(room.shard)
          }
          shards.flush()
          return isKept === true
        })
      }
      const batch = new Map<HostedRoom, JournalRow>()
      let bytes = 0
      for (const room of rooms) {
        if (!room.needsWrite || index?.admits(room.shard, room.state) === false) continue
        const row = room.journal.take(room.state)
        room.writtenAtMs = atMs
        if (isLargeRow(row)) writeApart(room, write(new Map([[room, row]])))
        else batch.set(room, row)
        bytes += row.bytes.length
        if (bytes > writeBytesMax) break
      }
      if (bytes <= writeBytesMax) return Effect.as(write(batch), false)
      return batch.size === 0 ? Effect.succeed(true) : write(batch)
    })

/** Checks some of the rooms' states for mistakes in the rules. */
export const auditing = ({ game }: RunnerContext, shards: Shards): Effect.Effect<void> =>
  Effect.flatMap(selectShown(shards, (state) => state), StateAudit.make(game, true))

export const shownOf = ({ rooms }: Shards): ReadonlyArray<RoomState> =>
  [...rooms.values()].flatMap(({ audience }) => audience.shown ?? [])

/** Like `select`, for the states that clients may see. */
export const selectShown = <A>(
  shards: Shards,
  pick: (state: RoomState) => A | undefined
): Effect.Effect<ReadonlyArray<A>> =>
  select({
    rooms: Effect.sync(() => shownOf(shards)),
    now: (room) => shards.rooms.get(room)?.audience.shown ?? null,
    track: () => shards.shownRooms.track()
  }, pick)
