/** A Clock that advances only when the simulation moves it, and machine clocks that deviate from it. */
import { Clock, Duration, Effect } from "effect"

interface Timer {
  /** Nanoseconds. */
  readonly at: number
  readonly order: number
  /** Null once the timer has fired or been cancelled. */
  fire: (() => void) | null
}

const isEarlier = (a: Timer, b: Timer): boolean => a.at < b.at || (a.at === b.at && a.order < b.order)

/** A heap of timers. Timers that are due at the same time fire in the order in which they were set. */
export class Timers {
  private readonly heap: Array<Timer> = []
  private orders = 0
  private cancelled = 0

  /** The number of pending timers. */
  get size(): number {
    return this.heap.length - this.cancelled
  }

  add(at: number, fire: () => void): Timer {
    const { heap } = this
    const timer: Timer = { at, order: this.orders++, fire }
    let i = heap.length
    heap.push(timer)
    while (i > 0) {
      const parent = (i - 1) >> 1
      if (!isEarlier(timer, heap[parent]!)) break
      heap[i] = heap[parent]!
      i = parent
    }
    heap[i] = timer
    return timer
  }

  /** Returns false if the timer has already fired or been cancelled. */
  cancel(timer: Timer): boolean {
    if (timer.fire === null) return false
    timer.fire = null
    this.cancelled++
    return true
  }

  /** When the next timer is due, or null. */
  nextAt(): number | null {
    while (this.heap.length > 0 && this.heap[0]!.fire === null) {
      this.pop()
      this.cancelled--
    }
    return this.heap[0]?.at ?? null
  }

  /** Removes the next timer and returns its callback. */
  take(): (() => void) | null {
    if (this.nextAt() === null) return null
    const timer = this.pop()
    const { fire } = timer
    timer.fire = null
    return fire
  }

  private pop(): Timer {
    const { heap } = this
    const first = heap[0]!
    const last = heap.pop()!
    let i = 0
    while (heap.length > 0) {
      let child = 2 * i + 1
      if (child + 1 < heap.length && isEarlier(heap[child + 1]!, heap[child]!)) child++
      if (child >= heap.length || !isEarlier(heap[child]!, last)) {
        heap[i] = last
        break
      }
      heap[i] = heap[child]!
      i = child
    }
    return first
  }
}

/** Virtual time starts at 2001-09-09T01:46:40Z, so that no timestamp is mistaken for an unset one. In nanoseconds. */
const beginning = 1_000_000_000_000 * 1_000_000
/** As on a real machine, the monotonic clock has a different origin from the wall clock. */
const uptime = 1_000_000_000_000n

const nanosOf = (duration: Duration.Duration): number =>
  Duration.isFinite(duration) ? Math.ceil(Duration.toMillis(duration) * 1e6) : Number.POSITIVE_INFINITY

export abstract class AnyClock implements Clock.Clock {
  readonly [Clock.ClockTypeId]: Clock.ClockTypeId = Clock.ClockTypeId
  /** Monotonic milliseconds on this clock since the start of the simulation. */
  abstract get elapsedMs(): number
  abstract unsafeCurrentTimeMillis(): number
  abstract unsafeCurrentTimeNanos(): bigint
  /** Calls `fire` after `nanos` on this clock. Returns a function that cancels the timer. */
  protected abstract after(nanos: number, fire: () => void): () => boolean

  readonly currentTimeMillis = Effect.sync(() => this.unsafeCurrentTimeMillis())
  readonly currentTimeNanos = Effect.sync(() => this.unsafeCurrentTimeNanos())

  sleep(duration: Duration.Duration): Effect.Effect<void> {
    const nanos = nanosOf(duration)
    return Effect.async<void>((resume) => {
      const cancel = this.after(nanos, () => resume(Effect.void))
      return Effect.sync(cancel)
    })
  }
}

/** The simulation's reference clock. */
export class VirtualClock extends AnyClock {
  readonly timers = new Timers()
  /** Nanoseconds since the start of the simulation. */
  elapsedNanos = 0

  get elapsedMs(): number {
    return this.elapsedNanos / 1e6
  }

  unsafeCurrentTimeMillis(): number {
    return Math.floor((beginning + this.elapsedNanos) / 1e6)
  }

  unsafeCurrentTimeNanos(): bigint {
    return uptime + BigInt(this.elapsedNanos)
  }

  protected after(nanos: number, fire: () => void): () => boolean {
    return this.at(this.elapsedNanos + nanos, fire)
  }

  /** Calls `fire` at `nanos` after the start of the simulation. Returns a function that cancels the timer. */
  at(nanos: number, fire: () => void): () => boolean {
    const timer: Timer = this.timers.add(Math.ceil(nanos), fire)
    return () => this.timers.cancel(timer)
  }

  /** Advances to the next timer and fires it. Returns false if none is due by `untilNanos`. */
  jump(untilNanos: number): boolean {
    const at = this.timers.nextAt()
    if (at === null || at > untilNanos || at === Number.POSITIVE_INFINITY) return false
    if (at > this.elapsedNanos) this.elapsedNanos = at
    this.timers.take()!()
    return true
  }
}

/**
 * A machine's clock. It runs slightly fast or slow (`driftPpm`, in parts per million), and its wall clock can be set
 * with `step`. Its monotonic clock never jumps.
 */
export class MachineClock extends AnyClock {
  private wallOffsetMs = 0
  private offsetNanos = 0

  constructor(private readonly truth: VirtualClock, public driftPpm: number) {
    super()
  }

  private get rate(): number {
    return 1 + this.driftPpm / 1e6
  }

  private ownNanos(): number {
    return Math.floor(this.truth.elapsedNanos * this.rate) + this.offsetNanos
  }

  /** Changes the drift from now on. */
  drift(ppm: number): void {
    const before = this.ownNanos()
    this.driftPpm = ppm
    this.offsetNanos += before - this.ownNanos()
  }

  get elapsedMs(): number {
    return this.ownNanos() / 1e6
  }

  /** Moves the wall clock forward or back. */
  step(ms: number): void {
    this.wallOffsetMs += ms
  }

  unsafeCurrentTimeMillis(): number {
    return Math.floor(beginning / 1e6 + this.ownNanos() / 1e6 + this.wallOffsetMs)
  }

  unsafeCurrentTimeNanos(): bigint {
    return uptime + BigInt(this.ownNanos())
  }

  protected after(nanos: number, fire: () => void): () => boolean {
    return this.truth.at(this.truth.elapsedNanos + Math.ceil(nanos / this.rate), fire)
  }
}
