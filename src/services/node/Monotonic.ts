/** Reads the monotonic time of Effect's `Clock` in milliseconds. Unlike `performance.now`, it follows virtual time. */
import { type Clock, Effect } from "effect"

export const nowMs = (clock: Clock.Clock): number => Number(clock.unsafeCurrentTimeNanos()) / 1e6

/** Returns a function that reads the time, for synchronous code. */
export const reader: Effect.Effect<() => number> = Effect.map(Effect.clock, (clock) => () => nowMs(clock))
