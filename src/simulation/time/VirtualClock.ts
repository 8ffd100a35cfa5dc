/** A Clock that advances only when the simulation moves it, and machine clocks that deviate from it. */
import { Clock, Duration, Effect } from "effect"
import { type Timer, Timers } from "./Timers.ts"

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
