/**
 * Client-side prediction for the local seat. Starting from the latest view, it replays the unacknowledged inputs, each
 * at the tick it was meant for.
 *
 * Predicted time runs ahead of the latest view by the lead: the ticks that an input takes to be applied and shown.
 * While there is no host it continues at full speed, then slows down and stops, because the next host will not have
 * played those ticks. When a view contradicts the prediction, the error fades out instead of causing a jump.
 */
import { distance, FadingErrors, mix, type Point, type Points } from "../smoothing/Smoothing.ts"

export interface PredictionSettings<View> {
  readonly tickRate: number
  readonly seat: number
  /** The game's `predict`, bound to this seat. */
  readonly predict: (view: View, inputs: ReadonlyArray<unknown>) => View
  /** Extracts the positions to draw as predicted: the seat's own objects, or everything that `predict` moves. */
  readonly points: (view: View) => Points
  /** Corrections larger than this jump instead of fading. */
  readonly snapBeyond: number
  /**
   * How far predicted time may run beyond the lead while no views arrive, in milliseconds.
   * @default 750
   */
  readonly aheadMsMax?: number | undefined
  /**
   * How many consecutive ticks may pass without a view because they applied no input.
   * @default 0
   */
  readonly unsentTicks?: number | undefined
}

/** The default for `PredictionSettings.aheadMsMax`. */
export const aheadMsMax = 750

/** Predicted time slows down after this long without views, and stops after `standAfterMs`. */
export const slowAfterMs = 250
const standAfterMs = 1500

/** The upper bound and the initial value of the estimated lead. */
const leadTicksMax = 30
const leadTicksFirst = 2

interface Wanted {
  readonly number: number
  readonly input: unknown
  /** The predicted tick at which the input first applies. */
  readonly tick: number
}

export class Prediction<View> {
  /** The total distance by which views have corrected the prediction, in the units of its points. */
  mispredicted = 0
  private readonly tickMs: number
  private readonly errors: FadingErrors
  /** The latest view's clock and arrival time. */
  private base: { readonly clock: number; readonly atMs: number } | null = null
  /** The view that prediction starts from: the latest one, or an extrapolation of it. */
  private start: { readonly view: View; readonly clock: number } | null = null
  private acknowledged = 0
  private wanted: Array<Wanted> = []
  /** The predicted time, in fractional ticks. `current` is the view at the last whole tick. */
  private time = 0
  private timeAtMs = 0
  private tick = 0
  private current: View | null = null
  private next: View | null = null
  /** The positions in `current` and `next`, which several frames share. */
  private tracked: { readonly from: Points; readonly to: Points } | null = null
  private leadTicks = leadTicksFirst

  constructor(private readonly settings: PredictionSettings<View>) {
    this.tickMs = 1000 / settings.tickRate
    this.errors = new FadingErrors(settings.snapBeyond)
  }

  /** The estimated number of ticks between an input and the view that shows it. */
  get lead(): number {
    return this.leadTicks
  }

  /** Adds a local input, which applies from the next predicted tick. */
  want(number: number, input: unknown, nowMs: number): void {
    const before = this.exact()
    this.wanted.push({ number, input, tick: this.tick + 1 })
    this.next = null
    // The current tick is already partly drawn, so fade the change instead of jumping.
    this.glide(before, nowMs)
  }

  /** Reconciles with a newer view, which includes the seat's inputs up to `acknowledged`. */
  push(view: View, clock: number, acknowledged: number, nowMs: number): void {
    this.advanceTime(nowMs)
    if (this.current !== null) this.stepTo(Math.floor(this.time))
    // Compare at the current time, so that normal movement since the last frame does not count as error.
    const before = this.exact()
    this.learn(clock, acknowledged)
    this.acknowledged = Math.max(this.acknowledged, acknowledged)
    this.wanted = this.wanted.filter(({ number }) => number > acknowledged)
    const first = this.base === null
    this.base = { clock, atMs: nowMs }
    this.start = { view, clock }
    const off = clock + this.leadTicks - this.time
    // Smooth out small drift, but resynchronise after a pause.
    this.time = first || Math.abs(off) > 6 ? clock + this.leadTicks : Math.max(clock, this.time + off * 0.1)
    this.replay()
    this.mispredicted += this.glide(before, nowMs)
  }

  /**
   * Continues from an extrapolated view for a tick that the node did not send, which keeps objects that `predict`
   * ignores moving. Skipped while an input is in flight, since the view that applies it will arrive soon.
   */
  assume(view: View, clock: number): void {
    if (this.base === null || this.wanted.length > 0 || clock <= this.start!.clock || clock > this.tick) return
    this.start = { view, clock }
    this.replay()
  }

  /** Fades from `before` to the new positions. Returns the total correction, as a Manhattan distance. */
  private glide(before: Points, nowMs: number): number {
    let far = 0
    const after = this.exact()
    for (const name of Object.keys(after)) {
      const was = before[name]
      if (was === undefined) {
        this.errors.forget(name)
        continue
      }
      this.errors.moved(name, was, after[name]!, nowMs)
      far += was.reduce((sum, value, axis) => sum + Math.abs(value - (after[name]![axis] ?? value)), 0)
    }
    return far
  }

  /** Discards the prediction and all pending inputs, after a change of lineage or seat. */
  restart(): void {
    this.base = null
    this.current = null
    this.next = null
    this.wanted = []
    this.acknowledged = 0
  }

  /** Discards the prediction, and keeps these numbered inputs for the next view. */
  restartWith(pending: ReadonlyArray<readonly [number: number, input: unknown]>, nowMs: number): void {
    this.restart()
    for (const [number, input] of pending) this.want(number, input, nowMs)
  }

  /** The predicted view at the last whole tick, and the positions to draw now. Null before the first view. */
  sample(nowMs: number): { readonly view: View; readonly points: Points } | null {
    if (this.base === null || this.current === null) return null
    this.advanceTime(nowMs)
    this.stepTo(Math.floor(this.time))
    const exact = this.exact()
    const shown: Record<string, Point> = {}
    for (const name of Object.keys(exact)) shown[name] = this.errors.shown(name, exact[name]!, nowMs)
    return { view: this.current, points: shown }
  }

  /** The predicted positions, interpolated between the current tick and the next. */
  private exact(): Points {
    if (this.current === null) return {}
    if (this.next === null) {
      const next = this.settings.predict(this.current, this.inputsOf(this.tick + 1))
      this.tracked = { from: this.settings.points(this.current), to: this.settings.points(next) }
      this.next = next
    }
    const { from, to } = this.tracked!
    const share = Math.max(0, Math.min(1, this.time - this.tick))
    const points: Record<string, Point> = {}
    for (const name of Object.keys(from)) {
      const target = to[name] ?? from[name]!
      points[name] = mix(from[name]!, target, distance(from[name]!, target) > this.settings.snapBeyond ? 0 : share)
    }
    return points
  }

  private advanceTime(nowMs: number): void {
    const passed = Math.max(0, nowMs - this.timeAtMs)
    this.timeAtMs = nowMs
    if (this.base === null) return
    const silent = nowMs - this.base.atMs
    const pace = Math.max(0, Math.min(1, (standAfterMs - silent) / (standAfterMs - slowAfterMs)))
    const aheadMs = this.settings.aheadMsMax ?? aheadMsMax
    const farthest = this.base.clock + this.leadTicks + aheadMs / this.tickMs
    this.time = Math.min(farthest, this.time + (Math.min(passed, 250) * pace) / this.tickMs)
  }

  /** Adjusts the lead by how much earlier or later than predicted the inputs were applied. */
  private learn(clock: number, acknowledged: number): void {
    const gap = this.base === null ? Infinity : clock - this.base.clock
    if (gap > 2 + (this.settings.unsentTicks ?? 0)) return
    for (const { number, tick } of this.wanted) {
      if (number > acknowledged) break
      const late = Math.max(-4, Math.min(4, clock - tick))
      this.leadTicks = Math.max(0.5, Math.min(leadTicksMax, this.leadTicks + late * 0.2))
    }
  }

  private replay(): void {
    const { clock, view } = this.start!
    const target = Math.floor(this.time)
    // After a pause, the host immediately applies the inputs meant for ticks that it never played.
    this.wanted = this.wanted.map((wanted) => wanted.tick > target + 1 ? { ...wanted, tick: target + 1 } : wanted)
    this.current = view
    this.tick = clock
    this.next = null
    this.stepTo(target)
  }

  private stepTo(target: number): void {
    while (this.tick < target) {
      this.current = this.next ?? this.settings.predict(this.current!, this.inputsOf(this.tick + 1))
      this.next = null
      this.tick++
    }
  }

  /** The inputs that first apply at this tick. Overdue inputs apply at the first tick after the view. */
  private inputsOf(tick: number): ReadonlyArray<unknown> {
    const first = tick === this.start!.clock + 1
    return this.wanted.filter((one) => one.tick === tick || (first && one.tick < tick)).map(({ input }) => input)
  }
}
