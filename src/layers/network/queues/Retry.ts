/**
 * `Effect.retry` puts the previous error into each attempt's context, and the attempt's own error refers to that context
 * through its stack frames. During an outage, every failed attempt would therefore stay in memory.
 */
import { Effect, Function, Schedule } from "effect"

const { CurrentIterationMetadata } = Schedule

/** Like `Effect.retry`, but an attempt cannot see the earlier ones. */
export const retry: typeof Effect.retry = Function.dual(
  2,
  <A, E, R>(attempt: Effect.Effect<A, E, R>, policy: Schedule.Schedule<unknown, E>): Effect.Effect<A, E, R> =>
    Effect.retry(
      Effect.provideService(attempt, CurrentIterationMetadata, CurrentIterationMetadata.defaultValue()),
      policy
    )
)
