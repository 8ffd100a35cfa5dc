/**
 * Sizes a server's heap by its load. V8 lets the young generation grow to its maximum during start-up, and lets garbage
 * pile up to several times the live data. A fixed small heap, however, would cost a large world much CPU time.
 */
import { PerformanceObserver } from "node:perf_hooks"
import { getHeapSpaceStatistics } from "node:v8"
import { setFlag } from "./v8.js"

/** The code cache is written before then, because it is valid only with the flags that a process starts with. */
const startMs = 400
const periodMs = 1_000
/** With more collections than this in a period, the young generation may double. */
const collectionsMax = 10
/** A server whose young generation has reached this size is busy, and V8 alone decides when to collect the old one. */
const busyBytes = 24 * 2 ** 20
const garbagePercent = 50

const youngBytes = () => getHeapSpaceStatistics().find((space) => space.space_name === "new_space")?.space_size ?? 0

const watch = () => {
  let [collections, sinceMs] = [0, performance.now()]
  /** The size of the young generation when it was allowed to grow, or null. @type {number | null} */
  let growsFrom = null
  const decide = (/** @type {boolean} */ mayGrow) => {
    const bytes = youngBytes()
    growsFrom = mayGrow ? bytes : null
    setFlag(`--semi-space-growth-factor=${mayGrow ? 2 : 1}`)
    setFlag(`--heap-growing-percent=${bytes < busyBytes ? garbagePercent : 0}`)
    collections = 0
    sinceMs = performance.now()
  }
  decide(false)
  new PerformanceObserver((list) => {
    collections += list.getEntries().length
    const periods = (performance.now() - sinceMs) / periodMs
    if (growsFrom !== null && youngBytes() > growsFrom) decide(false)
    else if (periods >= 1) decide(collections > periods * collectionsMax)
  }).observe({ entryTypes: ["gc"] })
}

/** Call it once the program is loaded. */
export const sizeHeapByLoad = () => void setTimeout(watch, startMs).unref()
