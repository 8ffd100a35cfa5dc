/** The event queue of a virtual network. Events that are due at the same time run in the order they were posted. */

export class VirtualAgenda {
  private readonly items: Array<{ readonly at: number; readonly run: (now: number) => void }> = []
  private readonly wakes = new Set<number>()

  /** `nowNanos` reads a monotonic clock. `wake` must arrange for `run(at)` to be called after `afterNanos`. */
  constructor(
    readonly nowNanos: () => number,
    private readonly wake: (at: number, afterNanos: number) => void
  ) {}

  post(at: number, run: (now: number) => void): void {
    const { items } = this
    let i = items.length
    for (; i > 0 && items[i - 1]!.at > at; i--) items[i] = items[i - 1]!
    items[i] = { at, run }
    if (this.wakes.has(at)) return
    this.wakes.add(at)
    this.wake(at, Math.max(0, at - this.nowNanos()))
  }

  /** Runs every event that is due by `at`. Call it when the clock reaches that time. */
  run(at: number): void {
    this.wakes.delete(at)
    while (this.items.length > 0 && this.items[0]!.at <= at) this.items.shift()!.run(at)
  }
}
