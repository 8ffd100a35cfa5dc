/** The time, timers and randomness of a driver. A driver cannot use Effect's, so a layer passes those in through this. */

export interface Clock {
  /** A monotonic time, for durations. */
  readonly nowMs: () => number
  /** The device's date, since 1970. It may be wrong. */
  readonly dateMs: () => number
  /** Starts a timer, and returns a function that cancels it. */
  readonly after: (delayMs: number, run: () => void) => () => void
  /** From 0 to 1. */
  readonly random: () => number
}

export const systemClock: Clock = {
  nowMs: () => performance.now(),
  dateMs: () => Date.now(),
  after: (delayMs, run) => {
    const timer = setTimeout(run, delayMs)
    return () => clearTimeout(timer)
  },
  random: () => Math.random()
}

/** Calls `run` periodically, until the returned function is called. */
export const repeat = (clock: Clock, everyMs: number, run: () => void): () => void => {
  const turn = (): void => {
    cancel = clock.after(everyMs, turn)
    run()
  }
  let cancel = clock.after(everyMs, turn)
  return () => cancel()
}

export const sleep = (clock: Clock, ms: number): Promise<void> => new Promise((resolve) => clock.after(ms, resolve))

/** A timer that can be moved. */
export class Alarm {
  private atMs = Infinity
  private cancel = (): void => {}

  constructor(private readonly clock: Clock, private readonly ring: () => void) {}

  /** `Infinity` turns it off. */
  set(atMs: number): void {
    this.cancel()
    this.atMs = atMs
    if (atMs === Infinity) return
    this.cancel = this.clock.after(Math.max(0, Math.ceil(atMs - this.clock.nowMs())), () => {
      this.atMs = Infinity
      this.ring()
    })
  }

  /** Moves it only to an earlier time. */
  advance(atMs: number): void {
    if (atMs < this.atMs) this.set(atMs)
  }
}
