/**
 * Smooths remote objects when views arrive with jitter, are skipped, or pause during a failover.
 *
 * Objects are drawn slightly in the past, interpolated between two views. The delay follows the measured jitter and is
 * at least `delayTicksMin`. If views stop, objects are extrapolated for a bounded time while slowing to a halt. Errors
 * fade out, unless they are large enough to be a teleport. If the game can extrapolate views, those stand in until a
 * real one arrives.
 *
 * Times are passed in as monotonic milliseconds. The drawn time never goes back.
 */

/** A position, with as many dimensions as the game has. */
export type Point = ReadonlyArray<number>

/** Positions by object name. A player's own object is named by its seat number. */
export type Points = { readonly [name: string]: Point }

export interface SmoothingSettings {
  readonly tickRate: number
  /** A change of position larger than this is a teleport and is not smoothed. */
  readonly snapBeyond: number
}

/** The bounds of the interpolation delay. */
export const delayTicksMin = 1.5
const delayTicksMax = 10

/** The maximum extrapolation time. Objects slow down during it and cover half the full-speed distance. */
export const extrapolationMsMax = 120

/** How long the game's extrapolated views are used before linear extrapolation begins. The two add up to 250 ms. */
export const foreseenMsMax = 130

/** The time in which an error is halved. */
const halfLifeMs = 45

/** A gap between views longer than this is a pause rather than jitter. */
const pauseTicks = 6

/** If the drawn time lags by more than this, it jumps instead of catching up gradually. */
const adriftTicks = 30

const samplesMax = 64

interface Sample {
  readonly clock: number
  readonly points: Points
}

/** The largest difference between two points on any axis. */
export const distance = (a: Point, b: Point): number => {
  let most = 0
  for (let axis = 0; axis < Math.max(a.length, b.length); axis++) {
    most = Math.max(most, Math.abs((a[axis] ?? 0) - (b[axis] ?? 0)))
  }
  return most
}

/** The point that lies this share of the way from `a` to `b`. */
export const mix = (a: Point, b: Point, share: number): Point =>
  a.map((value, axis) => value + ((b[axis] ?? value) - value) * share)

/** Per-object errors that fade out, so that a corrected object glides to its true position instead of jumping. */
export class FadingErrors {
  private errors: Record<string, Point> = {}
  private atMs = -Infinity

  constructor(private readonly snapBeyond: number) {}

  /** Records that an object's true position was corrected from `before` to `after`. */
  moved(name: string, before: Point, after: Point, nowMs: number): void {
    this.fade(nowMs)
    const standing = this.errors[name]
    const error = before.map((value, axis) => value - (after[axis] ?? value) + (standing?.[axis] ?? 0))
    if (error.every((value) => Math.abs(value) <= this.snapBeyond)) this.errors[name] = error
    else delete this.errors[name]
  }

  /** The position to draw for an object whose true position is `point`. */
  shown(name: string, point: Point, nowMs: number): Point {
    this.fade(nowMs)
    const error = this.errors[name]
    return error === undefined ? point : point.map((value, axis) => value + (error[axis] ?? 0))
  }

  forget(name: string): void {
    delete this.errors[name]
  }

  private fade(nowMs: number): void {
    const passed = nowMs - this.atMs
    this.atMs = nowMs
    if (!(passed > 0)) return
    const left = 0.5 ** (passed / halfLifeMs)
    for (const name of Object.keys(this.errors)) {
      const error = this.errors[name]!.map((value) => value * left)
      if (error.every((value) => Math.abs(value) < 0.05)) delete this.errors[name]
      else this.errors[name] = error
    }
  }
}

/**
 * Smooths the objects in a room's views. Call `push` with each view and `sample` for each frame.
 * @example
 * ```ts
 * const smoothing = new Smoothing({ tickRate: 60, snapBeyond: 100 })
 * smoothing.push(1, { ball: [10, 20] }, performance.now())
 * const { ball } = smoothing.sample(performance.now())
 * ```
 */
export class Smoothing {
  private readonly tickMs: number
  private readonly errors: FadingErrors
  private samples: Array<Sample> = []
  /** How many of the last samples are extrapolated rather than received. */
  private foreseen = 0
  /** The smallest offset between a view's arrival time and its clock since the last pause. */
  private offsetMs = Infinity
  private arrivedAtMs = -Infinity
  private jitterMs = 0
  /** The fractional tick being drawn, or null before the first view. It never goes back within a lineage. */
  clock: number | null = null
  private shownAtMs = 0

  constructor(private readonly settings: SmoothingSettings) {
    this.tickMs = 1000 / settings.tickRate
    this.errors = new FadingErrors(settings.snapBeyond)
  }

  /** The current interpolation delay, in ticks. */
  get delayTicks(): number {
    return Math.min(delayTicksMax, Math.max(delayTicksMin, 0.5 + (1.5 * this.jitterMs) / this.tickMs))
  }

  /**
   * Adds a view's positions, and optionally those extrapolated for the following ticks. Out-of-date views are ignored.
   */
  push(clock: number, points: Points, nowMs: number, foreseen: ReadonlyArray<Points> = []): void {
    const newest = this.samples.at(-1 - this.foreseen)
    if (newest !== undefined && clock <= newest.clock) return
    this.measure(clock, nowMs)
    const before = this.clock === null ? null : this.at(this.clock)
    this.samples = [
      ...this.samples.filter((sample) => sample.clock < clock).slice(1 - samplesMax),
      ...[points, ...foreseen].map((each, ticks) => ({ clock: clock + ticks, points: each }))
    ]
    this.foreseen = foreseen.length
    if (before === null || this.clock === null) return
    const after = this.at(this.clock)
    for (const name of Object.keys(after)) {
      const was = before[name]
      if (was !== undefined && distance(was, after[name]!) > 0) this.errors.moved(name, was, after[name]!, nowMs)
    }
  }

  /** Discards all samples, so that nothing is smoothed across a change of lineage. */
  restart(): void {
    this.samples = []
    this.offsetMs = Infinity
    this.arrivedAtMs = -Infinity
    this.clock = null
  }

  sample(nowMs: number): Points {
    this.advance(nowMs)
    if (this.clock === null) return {}
    const points = this.at(this.clock)
    const shown: Record<string, Point> = {}
    for (const name of Object.keys(points)) shown[name] = this.errors.shown(name, points[name]!, nowMs)
    return shown
  }

  private measure(clock: number, nowMs: number): void {
    const offset = nowMs - clock * this.tickMs
    const passedMs = nowMs - this.arrivedAtMs
    if (passedMs > Math.max(pauseTicks, this.foreseen + 2) * this.tickMs) this.offsetMs = offset
    this.arrivedAtMs = nowMs
    // Let the offset rise slowly, to allow for clock drift.
    this.offsetMs = Math.min(offset, this.offsetMs + 0.01 * Math.max(this.tickMs, passedMs))
    const late = offset - this.offsetMs
    this.jitterMs += (late > this.jitterMs ? 0.3 : 0.01) * (late - this.jitterMs)
  }

  private advance(nowMs: number): void {
    const newest = this.samples.at(-1)
    if (newest === undefined) return
    const wanted = (nowMs - this.offsetMs) / this.tickMs - this.delayTicks
    const farthest = newest.clock + extrapolationMsMax / this.tickMs
    const passed = Math.max(0, nowMs - this.shownAtMs) / this.tickMs
    this.shownAtMs = nowMs
    if (this.clock === null) this.clock = Math.min(wanted, newest.clock)
    else if (wanted - this.clock > adriftTicks) this.clock = wanted
    else {
      // Speed up or slow down by at most a third.
      const behind = wanted - this.clock - passed
      this.clock += passed * (1 + Math.max(-0.33, Math.min(0.33, behind * 0.1)))
    }
    this.clock = Math.min(this.clock, farthest)
  }

  /** The positions at a tick. Objects that are missing from the latest view are omitted. */
  private at(clock: number): Points {
    const newest = this.samples.at(-1)!
    if (clock >= newest.clock) return this.extrapolated(clock, newest)
    let after = this.samples.length - 1
    while (after > 0 && this.samples[after - 1]!.clock > clock) after--
    const to = this.samples[after]!
    const from = this.samples[after - 1]
    const points: Record<string, Point> = {}
    for (const name of Object.keys(newest.points)) {
      // An object that appeared after this tick is drawn at its first position.
      const b = to.points[name] ?? this.firstOf(name, after)
      const a = from?.points[name] ?? b
      const share = from === undefined ? 1 : (clock - from.clock) / (to.clock - from.clock)
      points[name] = distance(a, b) > this.settings.snapBeyond ? b : mix(a, b, share)
    }
    return points
  }

  private firstOf(name: string, from: number): Point {
    return this.samples.slice(from).find(({ points }) => points[name] !== undefined)?.points[name] ?? []
  }

  private extrapolated(clock: number, newest: Sample): Points {
    const before = this.samples.at(-2)
    const most = extrapolationMsMax / this.tickMs
    const ahead = Math.min(most, clock - newest.clock)
    // The speed falls linearly to zero at `most`.
    const covered = ahead - (ahead * ahead) / (2 * most)
    if (before === undefined || covered === 0) return newest.points
    const points: Record<string, Point> = {}
    for (const name of Object.keys(newest.points)) {
      const b = newest.points[name]!
      const a = before.points[name] ?? b
      points[name] = distance(a, b) > this.settings.snapBeyond
        ? b
        : mix(a, b, 1 + covered / (newest.clock - before.clock))
    }
    return points
  }
}
