/** Whether a node's disk is holding up play. Only a node that never plays unsaved has this service. */
import { Clock, Context, Effect, Layer, Metric } from "effect"

export interface DiskReports {
  /** Reports why a part of the data directory cannot be written, or null once it can. Each change is logged. */
  readonly report: (part: "journal" | "Raft log", problem: string | null) => Effect.Effect<void>
  /** The oldest problem that has not ended. It may name files, so it is only for the operator. */
  readonly problem: () => string | null
}

export class DiskHealth extends Context.Reference<DiskHealth>()("hostless/DiskHealth", {
  defaultValue: (): DiskReports | null => null
}) {}

export const storageUp = Metric.gauge("hostless_storage_up", {
  description: "Whether this server can both read and write its storage."
})

export const make = (): DiskReports => {
  const problems = new Map<string, { readonly reason: string; readonly sinceMs: number }>()
  return {
    report: (part, reason) =>
      Effect.flatMap(Clock.currentTimeMillis, (nowMs) => {
        const before = problems.get(part)
        if (reason === null) problems.delete(part)
        else problems.set(part, { reason, sinceMs: before?.sinceMs ?? nowMs })
        if ((reason === null) === (before === undefined)) return Effect.void
        return before === undefined
          ? Effect.annotateLogs(Effect.logWarning("storage problem"), { part, reason })
          : Effect.annotateLogs(Effect.logInfo("storage recovered"), { part, down_ms: nowMs - before.sinceMs })
      }),
    problem: () => problems.values().next().value?.reason ?? null
  }
}

export const layer: Layer.Layer<DiskHealth> = Layer.fresh(Layer.sync(DiskHealth, make))
