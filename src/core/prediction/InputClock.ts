/**
 * The clock of a client that predicts with the rules. It runs ahead of the host's, so that an input made now reaches the
 * host just before the tick that it names.
 *
 * Views show where the room's clock was, and the lead covers the way back: the measured round trip, a margin for jitter
 * and the delay that no ping sees, such as the wait for a standby. That part is learnt from inputs that land late. The
 * clock follows a changed estimate by running faster or slower, so the picture does not jump.
 */

export interface InputClockSettings {
  readonly tickRate: number
  /** See `PredictionOptions`. */
  readonly inputDelayTicks?: number | undefined
}

/** The clock stops after this long without a view. */
export const silenceMsMax = 500
/** The lead and the silence together stay within what a host accepts. */
const leadMsMax = 750
/** A larger error is not a change of delay but another clock, so the time jumps. */
const jumpMs = 1_000
/** An error shrinks to about a third in this time, but the pace changes by at most `paceChangeMax`. */
const settleMs = 200
const paceChangeMax = 0.5

const quantile = (values: ReadonlyArray<number>, share: number): number =>
  [...values].sort((a, b) => a - b)[Math.floor(values.length * share)] ?? 0

export class InputClock {
  private readonly tickMs: number
  private readonly delayTicks: number
  private newest: { readonly clock: number; readonly epoch: number } | null = null
  /** For the latest views, the time of arrival minus the room's time. */
  private offsetsMs: ReadonlyArray<number> = []
  private offsetMs = 0
  private jitterMs = 0
  private roundTripsMs: ReadonlyArray<number> = []
  private roundTripMs = 0
  private unseenMs = 0
  /** By how many ticks the previous input was late. */
  private lateTicks = 0
  /** Inputs up to this tick were named under an older estimate, so they say nothing about the current one. */
  private staleUntil = -Infinity
  private time = 0
  private timeAtMs = -Infinity

  constructor({ inputDelayTicks = 0, tickRate }: InputClockSettings) {
    this.tickMs = 1_000 / tickRate
    this.delayTicks = inputDelayTicks
  }

  /** Call it for every view that arrives, but not for extrapolated ones. */
  viewed({ clock, epoch }: { readonly clock: number; readonly epoch: number }, nowMs: number): void {
    const { newest } = this
    const time = this.timeAt(nowMs)
    const offsetMs = nowMs - clock * this.tickMs
    const isSetBack = newest === null || clock < newest.clock
    // The tick count stands still during a failover, so the earlier views no longer say where it is.
    if (isSetBack || epoch !== newest.epoch || Math.abs(offsetMs - this.offsetMs) > jumpMs) {
      this.offsetsMs = []
      this.staleUntil = newest === null ? -Infinity : time + 1 + this.delayTicks
    }
    this.newest = { clock, epoch }
    this.offsetsMs = [...this.offsetsMs.slice(-40), offsetMs]
    this.offsetMs = quantile(this.offsetsMs, 0.5)
    if (this.offsetsMs.length > 8) this.jitterMs = this.offsetMs - quantile(this.offsetsMs, 0.1)
    if (newest === null) this.timeAtMs = -Infinity
  }

  /** Takes a round trip between the client and the host. */
  measured(roundTripMs: number): void {
    if (!(roundTripMs >= 0)) return
    if (this.roundTripsMs.length === 0) this.timeAtMs = -Infinity
    this.roundTripsMs = [...this.roundTripsMs.slice(-6), roundTripMs]
    this.roundTripMs = quantile(this.roundTripsMs, 0.5)
  }

  /** Takes the fate of an input. `appliedTick` is the clock of the first view that acknowledges it. */
  landed(namedTick: number, appliedTick: number): void {
    if (namedTick <= this.staleUntil) return
    const lateTicks = Math.max(0, appliedTick - namedTick)
    // A single late input was probably lost on its way, which a longer lead would not have prevented.
    const shortTicks = Math.min(lateTicks, this.lateTicks)
    this.lateTicks = shortTicks > 0 ? 0 : lateTicks
    if (lateTicks === 0) this.unseenMs = Math.max(0, this.unseenMs * 0.998 - 0.02)
    if (shortTicks === 0) return
    this.unseenMs = Math.min(leadMsMax, this.unseenMs + shortTicks * this.tickMs)
    this.staleUntil = this.time + this.delayTicks + 2 * (shortTicks + settleMs / this.tickMs)
  }

  /** The predicted time, in fractional ticks of the room's clock. It is never behind the latest view, and 0 before it. */
  timeAt(nowMs: number): number {
    const { newest, tickMs } = this
    if (newest === null) return 0
    const passedMs = Math.max(0, nowMs - this.timeAtMs)
    const pathMs = this.roundTripMs + this.unseenMs + 2 * this.jitterMs + 4
    const leadMs = Math.max(this.jitterMs, Math.min(leadMsMax, pathMs - this.delayTicks * tickMs))
    const targetMs = nowMs - this.offsetMs + leadMs
    const errorMs = targetMs - (this.time * tickMs + passedMs)
    const changeMs = Math.min(Math.abs(errorMs) * Math.min(1, passedMs / settleMs), passedMs * paceChangeMax)
    const last = newest.clock + (leadMs + silenceMsMax) / tickMs
    const next = Math.abs(errorMs) > jumpMs
      ? Math.min(last, targetMs / tickMs)
      : Math.min(Math.max(last, this.time), this.time + (passedMs + Math.sign(errorMs) * changeMs) / tickMs)
    this.timeAtMs = Math.max(this.timeAtMs, nowMs)
    return this.time = Math.max(newest.clock, next)
  }

  /** The tick at which an input made now should count, including the input delay. */
  tickFor(nowMs: number): number {
    return Math.floor(this.timeAt(nowMs)) + 1 + this.delayTicks
  }
}
