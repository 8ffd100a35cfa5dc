/**
 * Gauges of the process's memory and handles for `/metrics`, so that operators can spot leaks early.
 *
 * They are computed when they are read. If the process was started with `--expose-gc`, they are updated every 2.5 s after a
 * forced garbage collection instead. That gives the true live heap size, at the cost of a pause of a few milliseconds.
 */
import { Effect, Layer, Metric, MetricKey, MetricState, Schedule } from "effect"
import { existsSync, readdirSync } from "node:fs"
import { supervised } from "../../../services/node/Supervisor.ts"

const collectEveryMs = 2_500
const openFiles = "/proc/self/fd"

const countResources = (areTimers: boolean): number =>
  process.getActiveResourcesInfo().filter((kind) => (kind === "Timeout" || kind === "Immediate") === areTimers).length

const gauge = (name: string, description: string, read: () => number) => ({
  key: MetricKey.gauge(name, { description }),
  read
})

const gauges = [
  gauge(
    "hostless_heap_bytes",
    "Bytes of JavaScript heap in use, measured after a garbage collection if --expose-gc is set.",
    () => process.memoryUsage().heapUsed
  ),
  gauge(
    "hostless_external_bytes",
    "Bytes held by JavaScript objects outside the heap, including buffers.",
    () => process.memoryUsage().external
  ),
  gauge("hostless_resident_bytes", "Resident memory of the process, in bytes.", () => process.memoryUsage.rss()),
  gauge(
    "hostless_handles",
    "Sockets, servers and other resources that keep the process alive, excluding timers.",
    () => countResources(false)
  ),
  gauge("hostless_timers", "Pending timers.", () => countResources(true)),
  ...existsSync(openFiles)
    // Exclude the descriptor used to read the directory.
    ? [gauge("hostless_open_files", "Open file descriptors (Linux only).", () => readdirSync(openFiles).length - 1)]
    : []
]
const collections = Metric.counter("hostless_heap_collections_total", {
  description: "Garbage collections forced to measure the heap; 0 unless --expose-gc is set.",
  incremental: true
})

/** Effect has no gauge with a callback, but every reader of the registry calls the `get` of the gauge's hook. */
const computeOnRead = ({ key, read }: typeof gauges[number]): void => {
  const hook = Metric.globalMetricRegistry.getGauge(key)
  Object.assign(hook, { get: () => MetricState.gauge(read()) })
}

const collect = (): void => {
  globalThis.gc?.()
  collections.unsafeUpdate(1, [])
  for (const { key, read } of gauges) Metric.globalMetricRegistry.getGauge(key).update(read())
}

/** The gauges describe the whole process, however many nodes it runs. */
export const layer: Layer.Layer<never> = Layer.scopedDiscard(Effect.suspend(() =>
  globalThis.gc === undefined
    ? Effect.sync(() => gauges.forEach(computeOnRead))
    : supervised("process metrics", Effect.repeat(Effect.sync(collect), Schedule.spaced(collectEveryMs)))
))
