/** A browser cannot interrupt a function, so `hostless build` makes each loop of the rules call this timer, which throws. */
import { type Interrupter, RuleTimeout } from "../faults/TimeLimit.ts"

/** The name of the global function that the loops call. */
export const loopHook = "hostlessLoop"

const briefMs = 60
/** Reading the clock costs more than most iterations do, so a fast loop reads it only once in this many. */
const strideMax = 1_024
/** A longer gap between two readings means that the tab was frozen, or stopped at a breakpoint. */
const gapMaxMs = 200

export interface LoopTimer extends Interrupter {
  readonly onIteration: () => void
}

export const make = (limitMs: number, nowMs: () => number): LoopTimer => {
  let running: { leftMs: number; readAtMs: number | null; stride: number } | null = null
  let untilReading = 0

  const read = (): void => {
    if (running === null) return void (untilReading = strideMax)
    const atMs = nowMs()
    const gapMs = atMs - (running.readAtMs ?? atMs)
    const isFast = running.readAtMs !== null && gapMs <= 2
    running.readAtMs = atMs
    running.leftMs -= Math.min(gapMs, gapMaxMs)
    // Every further iteration throws too, in case the rules catch the error.
    if (running.leftMs <= 0) throw new RuleTimeout("The rule was interrupted.")
    untilReading = running.stride = isFast ? Math.min(4 * running.stride, strideMax) : 1
  }

  return {
    limitMs,
    onIteration: () => {
      if (--untilReading <= 0) read()
    },
    // A limit costs nothing to set up, so each task is left to `single`.
    batch: () => {},
    single: (task, patience) => {
      const withinMs = patience === "brief" ? briefMs : patience === "long" ? 2 * limitMs : limitMs
      const run = running = { leftMs: withinMs, readAtMs: null, stride: 1 }
      untilReading = 0
      try {
        task()
      } finally {
        running = null
      }
      return run.leftMs > 0 ? null : new RuleTimeout(`The rule did not return within ${withinMs} ms.`)
    }
  }
}
