/** Contains, counts and logs the errors of a server file's hooks. */
import { Cause, Clock, Effect, Metric, MetricLabel } from "effect"
import { describe, loggable } from "../../../core/data/text/Thrown.ts"
import { LogLimiter } from "../../../core/network/admission/LogLimiter.ts"
import type { ServerHooks } from "../../../services/backend/ServerHooks.ts"
import * as NodeLabels from "../../../services/node/NodeLabels.ts"

export interface Failure {
  readonly reason: "refused" | "failed"
  readonly detail: string
}

/** `file` is the server file's top level, and `rules` a promise or timer that a rule has started. `load` reads saved data. */
export type Hook = keyof ServerHooks | "file" | "rules" | "settle" | "load"

/** `tokens` are removed from `detail`. */
export type Report = (hook: Hook, detail: string, tokens?: ReadonlyArray<string>) => Effect.Effect<void>

const errors = Metric.counter("hostless_hook_errors_total", {
  description: "Errors of the server file, by hook and kind: failed (a call) or uncaught (outside a call's promise).",
  incremental: true
})

const isFailure = (error: unknown): boolean => {
  const { detail, reason }: Partial<Failure> = Object(error)
  return typeof detail === "string" && (reason === "refused" || reason === "failed")
}

/** Turns defects, foreign errors and a hook's own interruption into ordinary failures. */
export const contained =
  <E extends Failure>(failed: (detail: string) => E) => <A>(call: Effect.Effect<A, E>): Effect.Effect<A, E> =>
    Effect.catchAllCause(
      call,
      (cause) => Effect.fail(Array.from(Cause.failures(cause)).find(isFailure) ?? failed(describe(Cause.squash(cause))))
    )

/** Counts every error, and annotates `line` with it at a bounded rate. */
export const reporter = (kind: "failed" | "uncaught", line: Effect.Effect<void>): Effect.Effect<Report> =>
  Effect.map(NodeLabels.ofMetrics, (labels): Report => {
    const limiter = new LogLimiter()
    return (hook, detail, tokens) =>
      Effect.flatMap(Clock.currentTimeMillis, (nowMs) => {
        errors.unsafeUpdate(1, [...labels, MetricLabel.make("hook", hook), MetricLabel.make("kind", kind)])
        const admitted = limiter.admit(`${hook} ${detail}`, nowMs)
        return admitted === null
          ? Effect.void
          : Effect.annotateLogs(line, { hook, reason: loggable(detail, tokens), ...admitted })
      })
  })
