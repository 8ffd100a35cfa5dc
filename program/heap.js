/**
 * Sizes a server's heap by its load. V8 lets the young generation grow to its maximum during start-up, and lets garbage
 * pile up to several times the live data. A fixed small heap, however, would cost a large world much CPU time.
 */
import { constants, PerformanceObserver } from "node:perf_hooks"
import { getHeapSpaceStatistics } from "node:v8"
import { setFlag } from "./v8.js"

/** The code cache is written before then, because it is valid only with the flags that a process starts with. */
const startMs = 400
/** With more collections than this, the young generation may double. */
const perSecondMax = 10
/** How much the old generation may grow between two collections. The maximum is V8's own. */
const percentMin = 50
const percentMax = 300
/** That allowance doubles or halves if the time between two collections is outside this range. */
const apartMsMin = 10_000
const apartMsMax = 40_000
/** The collections during start-up say nothing about the load. */
const settledMs = 10_000

const youngBytes = () => getHeapSpaceStatistics().find((space) => space.space_name === "new_space")?.space_size ?? 0

/** Returns a function to call after each collection of the young generation. */
const youngSizer = () => {
  let collections = 0
  let sinceMs = performance.now()
  /** Its size when it was allowed to grow, or null. @type {number | null} */
  let growsFrom = null
  const decide = (/** @type {boolean} */ mayGrow) => {
    growsFrom = mayGrow ? youngBytes() : null
    setFlag(`--semi-space-growth-factor=${mayGrow ? 2 : 1}`)
    collections = 0
    sinceMs = performance.now()
  }
  return () => {
    collections++
    const seconds = (performance.now() - sinceMs) / 1_000
    if (growsFrom !== null && youngBytes() > growsFrom) decide(false)
    else if (seconds >= 1) decide(collections > seconds * perSecondMax)
  }
}

/** The same for the old generation. */
const oldSizer = () => {
  let percent = percentMin
  let lastMs = 0
  setFlag(`--heap-growing-percent=${percent}`)
  return () => {
    const apartMs = performance.now() - lastMs
    if (apartMs > apartMsMax) percent = Math.max(percentMin, percent >> 1)
    else if (apartMs < apartMsMin && lastMs > settledMs) percent = Math.min(percentMax, percent * 2)
    setFlag(`--heap-growing-percent=${percent}`)
    lastMs += apartMs
  }
}

const watch = () => {
  const afterYoung = youngSizer()
  const afterOld = oldSizer()
  new PerformanceObserver((list) => {
    for (const entry of list.getEntries()) {
      const { flags, kind } = Reflect.get(entry, "detail")
      if (flags & constants.NODE_PERFORMANCE_GC_FLAGS_FORCED) continue
      if (kind === constants.NODE_PERFORMANCE_GC_MINOR) afterYoung()
      else if (kind === constants.NODE_PERFORMANCE_GC_MAJOR) afterOld()
    }
  }).observe({ entryTypes: ["gc"] })
}

/** Call it once the program is loaded. */
export const sizeHeapByLoad = () => void setTimeout(watch, startMs).unref()
