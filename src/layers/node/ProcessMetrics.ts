/**
 * Gauges of the process's memory and handles for `/metrics`, so that operators can spot leaks early.
 *
 * They are updated every second. If the process was started with `--expose-gc`, they are updated every 2.5 s after a
 * forced garbage collection. That gives the true live heap size, at the cost of a pause of a few milliseconds.
 */
import { Duration, Effect, Layer, Metric, Schedule } from "effect"
import { existsSync, readdirSync } from "node:fs"
import { organ } from "../../services/Organs.ts"

const everyMs = 1_000
const collectEveryMs = 2_500

const gauge = (name: string, description: string) => Metric.gauge(name, { description })

const heap = gauge(
  "hostless_heap_bytes",
  "Bytes of JavaScript heap in use, measured after a garbage collection if --expose-gc is set."
)
const external = gauge(
  "hostless_external_bytes",
  "Bytes held by JavaScript objects outside the heap, including buffers."
)
const resident = gauge("hostless_resident_bytes", "Resident memory of the process, in bytes.")
const handles = gauge(
  "hostless_handles",
  "Sockets, servers and other resources that keep the process alive, excluding timers."
)
const timers = gauge("hostless_timers", "Pending timers.")
const files = gauge("hostless_open_files", "Open file descriptors (Linux only).")
const collections = Metric.counter("hostless_heap_collections_total", {
  description: "Garbage collections forced to measure the heap; 0 unless --expose-gc is set.",
  incremental: true
})

const set = (gauge: Metric.Metric.Gauge<number>, value: number): void => gauge.unsafeUpdate(value, [])

const openFiles = "/proc/self/fd"

const read = (): void => {
  const memory = process.memoryUsage()
  set(heap, memory.heapUsed)
  set(external, memory.external)
  set(resident, memory.rss)
  const resources = process.getActiveResourcesInfo()
  const waiting = resources.filter((kind) => kind === "Timeout" || kind === "Immediate").length
  set(timers, waiting)
  set(handles, resources.length - waiting)
  // Exclude the descriptor used to read the directory.
  if (existsSync(openFiles)) set(files, readdirSync(openFiles).length - 1)
}

const collect = (): void => {
  if (globalThis.gc === undefined) return
  globalThis.gc()
  collections.unsafeUpdate(1, [])
}

/** Updates the gauges until the scope closes. They describe the whole process, however many nodes it runs. */
export const layer: Layer.Layer<never> = Layer.scopedDiscard(Effect.gen(function*() {
  const canCollect = globalThis.gc !== undefined
  const look = Effect.sync(() => {
    collect()
    read()
  })
  const every = Schedule.spaced(Duration.millis(canCollect ? collectEveryMs : everyMs))
  yield* organ("process metrics", Effect.repeat(look, every))
}))
