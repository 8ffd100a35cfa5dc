/** Syncs the journal beside its writer, so that a slow sync delays no write. */
import { Effect } from "effect"
import { type Limits, UnsyncedMoves } from "../../core/journal/UnsyncedMoves.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { JournalError } from "../../services/Journal.ts"

/** A sync starts this often, which leaves it 20 of the promised 100 ms to finish. */
const syncEveryMs = 80
/** While clients wait, a sync is checked for being slow this often. */
const checkEveryMs = 50

type Task = Effect.Effect<unknown, JournalError>

export interface BackgroundSync {
  /** Call it after a write that was not synced. */
  readonly written: (limits: Limits) => void
  readonly keptUpTo: (room: RoomId) => number
  readonly isSlow: () => boolean
  /** To be repeated while the journal runs. */
  readonly tasks: ReadonlyArray<Task>
}

/** Nobody waits for these syncs. */
export const periodic = (
  sync: Task,
  nowMs: () => number,
  pause: (ms: number) => Task = Effect.sleep
): BackgroundSync => {
  const unsynced = Effect.unsafeMakeLatch(false)
  const syncThenPause = Effect.suspend(() => {
    const untilMs = nowMs() + syncEveryMs
    unsynced.unsafeClose()
    return Effect.flatMap(sync, () => pause(Math.max(0, untilMs - nowMs())))
  })
  return {
    written: () => unsynced.unsafeOpen(),
    keptUpTo: () => Infinity,
    isSlow: () => false,
    tasks: [unsynced.whenOpen(syncThenPause)]
  }
}

/** A move starts the next sync early, and its room waits for it. `notify` runs when clients may see more. */
export const forMoves = (sync: Task, nowMs: () => number, notify: Effect.Effect<unknown>): BackgroundSync => {
  let moves = new UnsyncedMoves()
  const [due, waiting] = [Effect.unsafeMakeLatch(false), Effect.unsafeMakeLatch(false)]
  const isSlow = (): boolean => moves.isSlow(nowMs())
  const syncMoves = Effect.suspend(() => {
    const isAwaited = !moves.isEmpty
    due.unsafeClose()
    moves.beginSync(nowMs())
    return Effect.flatMap(sync, () => {
      moves.endSync(nowMs())
      return isAwaited ? notify : Effect.void
    })
  }).pipe(
    // The journal has stopped, and syncs all rooms when it resumes.
    Effect.onError(() => Effect.sync(() => moves = new UnsyncedMoves()))
  )
  const { tasks, written } = periodic(syncMoves, nowMs, (ms) => Effect.timeoutOption(due.await, ms))
  const check = Effect.suspend(() => {
    if (moves.isEmpty) waiting.unsafeClose()
    return isSlow() ? notify : Effect.void
  })
  return {
    written: (limits) => {
      moves.add(limits)
      if (limits.length > 0) { for (const latch of [due, waiting]) latch.unsafeOpen() }
      written(limits)
    },
    keptUpTo: (room) => moves.isEmpty || isSlow() ? Infinity : moves.limitOf(room),
    isSlow,
    tasks: [...tasks, waiting.whenOpen(Effect.delay(check, checkEveryMs))]
  }
}
