/** A clock and timers that can be paused. Timers that expire during a pause fire when it ends. It starts paused. */
export class HeldTimers {
  private readonly timers = new Set<NodeJS.Timeout>()
  private due: Array<() => void> = []
  private heldSinceMs: number | null = performance.now()
  private lostMs = 0
  private isClosed = false

  /** Monotonic time, excluding pauses. */
  nowMs(): number {
    return (this.heldSinceMs ?? performance.now()) - this.lostMs
  }

  /** Calls `run` after at least `ms`, unless the timers have been closed. */
  after(ms: number, run: () => void): void {
    if (this.isClosed) return
    const timer = setTimeout(() => {
      this.timers.delete(timer)
      if (this.heldSinceMs === null) run()
      else this.due.push(run)
    }, ms)
    this.timers.add(timer)
  }

  hold(): void {
    this.heldSinceMs ??= performance.now()
  }

  release(): void {
    if (this.heldSinceMs === null) return
    this.lostMs += performance.now() - this.heldSinceMs
    this.heldSinceMs = null
    const due = this.due
    this.due = []
    for (const run of due) run()
  }

  close(): void {
    this.isClosed = true
    this.due = []
    for (const timer of this.timers) clearTimeout(timer)
  }
}
