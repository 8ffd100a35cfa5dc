/**
 * The clock of a client that predicts with the rules. It runs ahead of the host's, so that an input made now reaches the
 * host just before the tick that it names.
 *
 * Views show where the room's clock was, and the lead covers the way back: the measured round trip, a margin for jitter
 * and the delay that no ping sees, such as the wait for a standby. That part is learnt from inputs that land late. The
 * clock follows a changed estimate by running faster or slower, so the picture does not jump.
 */

/** This many late inputs in a row show that the lead is too short. Fewer were probably lost and resent. */
const lateInARow = 3
/** The rise after an input that has just missed its tick. About 150 punctual inputs take it back. */
const nudgeTicks = 0.25
const fallPerCube = 2e-9

/**
 * Learns the part of an input's way that no ping measures. Only late inputs reveal it, because the host holds an early one.
 * So the estimate rises when inputs are late, and falls while they are not: hardly at first, and then ever faster.
 */
class UnseenDelay {
  ticks = 0
  private punctual = 0
  /** The inputs that have been late since the last punctual one. */
  private late: ReadonlyArray<{ readonly namedTick: number; readonly lateTicks: number }> = []

  /** Returns by how many ticks the estimate has risen. */
  landed(namedTick: number, appliedTick: number): number {
    const lateTicks = appliedTick - namedTick
    if (lateTicks <= 0) {
      const count = ++this.punctual
      this.late = []
      this.ticks = Math.max(0, this.ticks - fallPerCube * count * count * count)
      return 0
    }
    const last = this.late.at(-1)
    // Inputs that have waited behind a lost packet catch up quickly, and count as one.
    if (last !== undefined && 2 * (last.lateTicks - lateTicks) >= namedTick - last.namedTick) return 0
    this.late = [...this.late, { namedTick, lateTicks }]
    const isShort = this.late.length === lateInARow
    const riseTicks = isShort ? Math.min(...this.late.map((one) => one.lateTicks)) : lateTicks === 1 ? nudgeTicks : 0
    if (isShort) this.late = []
    if (riseTicks > 0) this.punctual = 0
    this.ticks += riseTicks
    return riseTicks
  }
}

export interface InputClockSettings {
  readonly tickRate: number
  /** See `PredictionOptions`. */
  readonly inputDelayTicks?: number | undefined
}

interface Seen {
  readonly clock: number
  readonly epoch: number
  /** Counts the views that the node has made, whether or not it has sent them. */
  readonly number?: number | undefined
}

/** The clock stops after this long without a view. */
const silenceMsMax = 500
/** On a longer path, inputs land late. */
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
  private newest: Seen | null = null
  /** How many ticks just before the latest view may have been merged into it. */
  private skippedTicks = 0
  /** For the latest views, the time of arrival minus the room's time. */
  private offsetsMs: ReadonlyArray<number> = []
  private offsetMs = 0
  private jitterMs = 0
  private roundTripsMs: ReadonlyArray<number> = []
  private roundTripMs = 0
  private unseen = new UnseenDelay()
  /** Inputs up to this tick were named under an older estimate, so they say nothing about the current one. */
  private staleUntil = -Infinity
  private time = 0
  private timeAtMs = -Infinity

  constructor({ inputDelayTicks = 0, tickRate }: InputClockSettings) {
    this.tickMs = 1_000 / tickRate
    this.delayTicks = inputDelayTicks
  }

  /** Call it for every view that arrives, but not for extrapolated ones. */
  viewed(seen: Seen, nowMs: number): void {
    const { clock, epoch, number = clock } = seen
    const { newest } = this
    const time = this.timeAt(nowMs)
    const offsetMs = nowMs - clock * this.tickMs
    // The tick count stands still during a failover, so the earlier views no longer say where it is.
    if (epoch !== newest?.epoch || clock < newest.clock || Math.abs(offsetMs - this.offsetMs) > jumpMs) {
      this.offsetsMs = []
      this.staleUntil = newest === null ? -Infinity : time + 1 + this.delayTicks
    }
    if (epoch !== newest?.epoch) this.unseen = new UnseenDelay()
    const [ticks, views] = newest === null ? [0, 0] : [clock - newest.clock, number - (newest.number ?? newest.clock)]
    this.skippedTicks = Math.max(0, ticks - Math.max(1, views))
    this.newest = seen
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
    const riseMs = quantile(this.roundTripsMs, 0.49) - this.roundTripMs
    this.roundTripMs += riseMs
    if (riseMs <= this.tickMs + 2 * this.jitterMs) return
    // Late inputs reveal a longer path before the pings do, and it must not count twice.
    this.unseen.ticks = Math.max(0, this.unseen.ticks - riseMs / this.tickMs)
    this.catchUp(riseMs / this.tickMs)
  }

  /** Takes the fate of an input. `appliedTick` is the clock of the latest view, which is the first to acknowledge it. */
  landed(namedTick: number, appliedTick: number): void {
    if (namedTick <= this.staleUntil) return
    const raisedTicks = this.unseen.landed(namedTick, appliedTick - this.skippedTicks)
    this.unseen.ticks = Math.min(this.unseen.ticks, leadMsMax / this.tickMs)
    if (raisedTicks >= 1) this.catchUp(raisedTicks)
  }

  /** Inputs are still late until the clock has gained these ticks. */
  private catchUp(ticks: number): void {
    this.staleUntil = this.time + this.delayTicks + 3 * ticks + 2 * settleMs / this.tickMs
  }

  /** The predicted time, in fractional ticks of the room's clock. It is never behind the latest view, and 0 before it. */
  timeAt(nowMs: number): number {
    const { newest, tickMs } = this
    if (newest === null) return 0
    const passedMs = Math.max(0, nowMs - this.timeAtMs)
    const pathMs = this.roundTripMs + this.unseen.ticks * tickMs + 2 * this.jitterMs + 4
    const leadMs = Math.max(this.jitterMs, Math.min(leadMsMax, pathMs - this.delayTicks * tickMs))
    const targetMs = nowMs - this.offsetMs + leadMs
    const errorMs = targetMs - (this.time * tickMs + passedMs)
    const changeMs = Math.min(Math.abs(errorMs) * Math.min(1, passedMs / settleMs), passedMs * paceChangeMax)
    const last = newest.clock + (leadMs + silenceMsMax) / tickMs
    const next = Math.abs(errorMs) > jumpMs
      ? Math.min(last, targetMs / tickMs)
      : Math.min(Math.max(last, this.time), this.time + (passedMs + Math.sign(errorMs) * changeMs) / tickMs)
    this.timeAtMs = Math.max(this.timeAtMs, nowMs)
    this.time = Math.max(newest.clock, next)
    return this.time
  }

  /** The tick at which an input made now should count, including the input delay. */
  tickFor(nowMs: number): number {
    return Math.floor(this.timeAt(nowMs)) + 1 + this.delayTicks
  }
}
