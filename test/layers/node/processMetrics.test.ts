import { Effect, Metric } from "effect"
import { closeSync, existsSync, openSync } from "node:fs"
import { assert, it } from "vitest"
import * as ProcessMetrics from "../../../src/layers/hosting/process/ProcessMetrics.ts"

const valueOf = (name: string): number => {
  const pair = Effect.runSync(Metric.snapshot).find(({ metricKey }) => metricKey.name === name)
  return (pair!.metricState as unknown as { value: number }).value
}

it.skipIf(!existsSync("/proc/self/fd"))("the process's gauges are computed when they are read", () => {
  const read = Effect.sync(() => {
    const before = valueOf("hostless_open_files")
    const files = Array.from({ length: 50 }, () => openSync(process.execPath, "r"))
    const opened = valueOf("hostless_open_files") - before
    files.forEach((file) => closeSync(file))
    return opened
  })
  assert.closeTo(Effect.runSync(Effect.provide(read, ProcessMetrics.layer)), 50, 10)
  assert.isAbove(valueOf("hostless_heap_bytes"), 1e6)
})
