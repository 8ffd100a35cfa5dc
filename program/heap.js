/**
 * Sizes a server's heap by its load. V8 lets the young generation grow to its maximum during start-up, and lets garbage
 * pile up to several times the live data. A fixed small heap, however, would cost a large world much CPU time.
 */
import { constants, performance, PerformanceObserver } from "node:perf_hooks"
import { getHeapSpaceStatistics, getHeapStatistics, setFlagsFromString } from "node:v8"
import { runInNewContext } from "node:vm"
import { setFlag } from "./v8.js"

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

/** Compacting a larger heap would pause the server for too long. */
const compactedBytesMax = 100e6
/** The server has work once its CPU time exceeds this share of a core by `excessMsMax`. */
const idleShare = 0.03
const excessMsMax = 1_000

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

const cpuMs = () => {
  const { system, user } = process.cpuUsage()
  return (system + user) / 1_000
}

/** Frees what the start has left behind, in the first second in which the server is idle. V8 would keep those pages. */
const compactWhenIdle = (secondsLeft = 60) => {
  const before = performance.eventLoopUtilization()
  const decide = () => {
    if (secondsLeft === 0 || getHeapStatistics().used_heap_size > compactedBytesMax) return
    if (performance.eventLoopUtilization(before).utilization > 0.1) return compactWhenIdle(secondsLeft - 1)
    setFlagsFromString("--expose-gc")
    const collect = runInNewContext("gc")
    setFlagsFromString("--no-expose-gc")
    collect({ type: "major", execution: "sync", flavor: "last-resort" })
  }
  setTimeout(decide, 1_000).unref()
}

/** Returns a function to call after each collection. It ends the efficiency mode for good once the server has work. */
const loadDetector = () => {
  let excessMs = 0
  let last = { atMs: performance.now(), cpuMs: cpuMs() }
  return () => {
    if (excessMs > excessMsMax) return
    const now = { atMs: performance.now(), cpuMs: cpuMs() }
    excessMs = Math.max(0, excessMs + now.cpuMs - last.cpuMs - idleShare * (now.atMs - last.atMs))
    last = now
    if (excessMs > excessMsMax) setFlag("--no-efficiency-mode")
  }
}

/** Call it once the program is loaded. It changes flags, after which V8 rejects the code in the compile cache. */
export const sizeHeapByLoad = () => {
  compactWhenIdle()
  const detectLoad = loadDetector()
  const afterYoung = youngSizer()
  const afterOld = oldSizer()
  new PerformanceObserver((list) => {
    detectLoad()
    for (const entry of list.getEntries()) {
      const { flags, kind } = Reflect.get(entry, "detail")
      if (flags & constants.NODE_PERFORMANCE_GC_FLAGS_FORCED) continue
      if (kind === constants.NODE_PERFORMANCE_GC_MINOR) afterYoung()
      else if (kind === constants.NODE_PERFORMANCE_GC_MAJOR) afterOld()
    }
  }).observe({ entryTypes: ["gc"] })
}

/**
 * Call it before the program is loaded. In its efficiency mode, V8 optimises later and mostly on the main thread. That spares
 * a quiet server the memory of the compilers' threads.
 */
export const startEfficiently = () => {
  setFlag("--efficiency-mode")
  // The first collection comes before `sizeHeapByLoad`, and would let the garbage of a busy server grow to three times its live data.
  setFlag(`--heap-growing-percent=${percentMin}`)
}
