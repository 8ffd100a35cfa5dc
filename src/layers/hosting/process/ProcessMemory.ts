/**
 * Provides `Memory` from the process's heap, and from its container's limit if it has one.
 *
 * The heap in use includes garbage, so what counts is its size after the last full collection. V8 starts the next one before
 * half of the remaining space is used. A heap that was just below `short` is thus measured again before it is `spent`.
 */
import { Effect, Layer } from "effect"
import { totalmem } from "node:os"
import { constants, PerformanceObserver } from "node:perf_hooks"
import { getHeapStatistics } from "node:v8"
import { measureMemory } from "node:vm"
import { Memory, type MemoryLevel } from "../../../services/node/Memory.ts"

/** Shares of the heap's limit, and of the container's. */
const shares = { heap: { short: 0.6, spent: 0.8 }, container: { short: 0.85, spent: 0.93 } }
/** A node that refuses clients allocates little, and V8 would not find out for a long time that others have left. */
const measuredWithinMs = 10_000

/** V8 reports a limit that includes the young generation, where nothing can stay. The last flag counts. */
const heapLimitBytes = (): number => {
  const flags = [process.env["NODE_OPTIONS"], ...process.execArgv].join(" ")
  const given = [...flags.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1)?.[1]
  return Math.min(0.9 * getHeapStatistics().heap_size_limit, Number(given ?? 0) * 2 ** 20 || Infinity)
}

const make = Effect.gen(function*() {
  const heapBytesMax = heapLimitBytes()
  const containerBytesMax = process.constrainedMemory()
  const isContained = containerBytesMax > 0 && containerBytesMax < totalmem()
  let liveBytes = 0
  let measuredAtMs = performance.now()

  const observer = new PerformanceObserver((entries) => {
    const kinds = entries.getEntries().map((entry) => Reflect.get(entry, "detail").kind)
    if (!kinds.includes(constants.NODE_PERFORMANCE_GC_MAJOR)) return
    liveBytes = getHeapStatistics().used_heap_size
    measuredAtMs = performance.now()
  })
  observer.observe({ type: "gc" })
  yield* Effect.addFinalizer(() => Effect.sync(() => observer.disconnect()))

  const levelNow = (): MemoryLevel => {
    const used = getHeapStatistics().used_heap_size / heapBytesMax
    const live = Math.min(used, liveBytes / heapBytesMax)
    const resident = isContained ? process.memoryUsage.rss() / containerBytesMax : 0
    if (live >= shares.heap.spent || resident >= shares.container.spent) return "spent"
    return live >= shares.heap.short || resident >= shares.container.short ? "short" : "enough"
  }

  return {
    level: (): MemoryLevel => {
      const level = levelNow()
      if (level !== "enough" && performance.now() - measuredAtMs > measuredWithinMs) {
        measuredAtMs = performance.now()
        // This starts an incremental collection. `gc()` would pause a large heap for long enough to cause a failover.
        void measureMemory({ execution: "eager" })
      }
      return level
    }
  }
})

export const layer: Layer.Layer<never> = Layer.scoped(Memory, make)
