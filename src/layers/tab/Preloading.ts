/**
 * Loads the engine in the background, once that no longer delays the first view. The tab can then be promoted even if its
 * site has gone or has been replaced.
 */
import { Effect, Schedule } from "effect"
import { TabRole } from "./TabRole.ts"

/** A tab may have no view for a long time, as when it waits for the founder. */
const patienceMs = 10_000
const retries = Schedule.union(Schedule.exponential(2_000), Schedule.spaced(120_000))

export const after = Effect.fnUntraced(function*(firstView: Effect.Effect<void>) {
  const { preload } = yield* TabRole
  yield* Effect.timeoutOption(firstView, patienceMs)
  yield* Effect.repeat(preload, { schedule: retries, until: (isLoaded) => isLoaded })
})
