/** A browser cannot interrupt a function, so `hostless build` makes each loop of the rules call this timer, which throws. */
import { type Interrupter, RuleTimeout, slowMs, timedOut } from "../host/faults/TimeLimit.ts"

/** The name of the global function that the loops call. */
export const loopHook = "hostlessLoop"

/** Reading the clock costs more than most iterations do, so a fast loop reads it only once in this many. */
const strideMax = 1_024
/** A longer gap between two readings means that the tab was frozen, or stopped at a breakpoint. */
const gapMaxMs = 200

export interface LoopTimer extends Interrupter {
  readonly onIteration: () => void
}

interface Running {
  readonly withinMs: number
  ranMs: number
  readAtMs: number | null
  stride: number
  /** Null once it has been called. */
  onSlow: (() => void) | null
}

export const make = (limitMs: number, nowMs: () => number): LoopTimer => {
  let running: Running | null = null
  let untilReading = 0

  const read = (): void => {
    if (running === null) {
      untilReading = strideMax
      return
    }
    const atMs = nowMs()
    const gapMs = atMs - (running.readAtMs ?? atMs)
    const isFast = running.readAtMs !== null && gapMs <= 2
    running.readAtMs = atMs
    running.ranMs += Math.min(gapMs, gapMaxMs)
    // Every further iteration throws too, in case the rules catch the error.
    if (running.ranMs >= running.withinMs) throw new RuleTimeout("The rule was interrupted.")
    untilReading = running.stride = isFast ? Math.min(4 * running.stride, strideMax) : 1
    const { onSlow } = running
    if (onSlow === null || running.ranMs < slowMs) return
    running.onSlow = null
    onSlow()
  }

  return {
    limitMs,
    onIteration: () => {
      if (--untilReading <= 0) read()
    },
    run: (task, count, withinMs, onSlow) => {
      for (let at = 0; at < count; at++) {
        const own: Running = { withinMs, ranMs: 0, readAtMs: null, stride: 1, onSlow }
        running = own
        untilReading = 0
        try {
          task(at)
        } finally {
          running = null
        }
        if (own.ranMs >= withinMs) return { at, timeout: timedOut(withinMs) }
      }
      return null
    }
  }
}
