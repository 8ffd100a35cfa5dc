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

/** An object's movement between two samples. `from` is null if it stands still, has just appeared or has been teleported. */
interface Movement {
  readonly name: string
  readonly from: Point | null
  readonly to: Point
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
  private readonly errors = new Map<string, Point>()
  private atMs = -Infinity

  constructor(private readonly snapBeyond: number) {}

  /** Records that an object's true position was corrected from `before` to `after`. */
  moved(name: string, before: Point, after: Point, nowMs: number): void {
    this.fade(nowMs)
    const standing = this.errors.get(name)
    const error = before.map((value, axis) => value - (after[axis] ?? value) + (standing?.[axis] ?? 0))
    if (error.every((value) => Math.abs(value) <= this.snapBeyond)) this.errors.set(name, error)
    else this.errors.delete(name)
  }

  /** The position to draw for an object whose true position is `point`. */
  shown(name: string, point: Point, nowMs: number): Point {
    this.fade(nowMs)
    const error = this.errors.get(name)
    return error === undefined ? point : point.map((value, axis) => value + (error[axis] ?? 0))
  }

  forget(name: string): void {
    this.errors.delete(name)
  }

  private fade(nowMs: number): void {
    const passed = nowMs - this.atMs
    this.atMs = nowMs
    if (!(passed > 0)) return
    const left = 0.5 ** (passed / halfLifeMs)
    for (const [name, before] of this.errors) {
      const error = before.map((value) => value * left)
      if (error.every((value) => Math.abs(value) < 0.05)) this.errors.delete(name)
      else this.errors.set(name, error)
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
  private idles = false
  /** For each object of the latest view, the tick since which it has been in every view. */
  private presentSince = new Map<string, number>()
  /** The movements towards the sample with this index, which several frames share. */
  private segment: { readonly index: number; readonly movements: ReadonlyArray<Movement> } | null = null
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
    if (clock !== this.samples.at(-1 - this.foreseen)?.clock) this.update(clock, points, nowMs, foreseen)
  }

  /**
   * Like `push`, but a view of the latest tick replaces the previous one, as after an action or a join. If the room `idles`,
   * a tick without a view has changed nothing.
   */
  update(clock: number, points: Points, nowMs: number, foreseen: ReadonlyArray<Points>, idles = false): void {
    const newest = this.samples.at(-1 - this.foreseen)?.clock ?? -Infinity
    if (clock < newest) return
    if (clock > newest) this.measure(clock, nowMs)
    const kept = this.samples.filter((sample) => sample.clock < clock).slice(1 - samplesMax)
    const last = kept.at(-1)
    if (idles && last !== undefined && last.clock < clock - 1) kept.push({ clock: clock - 1, points: last.points })
    this.idles = idles
    // Usually the drawn time lies between samples that stay, and then nothing needs a correction.
    const before = this.clock !== null && this.clock > (kept.at(-1)?.clock ?? -Infinity) ? this.at(this.clock) : null
    const known = this.presentSince
    this.presentSince = new Map()
    for (const name of Object.keys(points)) {
      if (!known.has(name)) this.errors.forget(name)
      this.presentSince.set(name, known.get(name) ?? clock)
    }
    this.segment = null
    this.samples = [
      ...kept,
      ...[points, ...foreseen].map((each, ticks) => ({ clock: clock + ticks, points: each }))
    ]
    this.foreseen = foreseen.length
    if (before === null || this.clock === null) return
    const after = this.at(this.clock)
    for (const name of Object.keys(after)) {
      const was = Object.hasOwn(before, name) ? before[name] : undefined
      if (was !== undefined && distance(was, after[name]!) > 0) this.errors.moved(name, was, after[name]!, nowMs)
    }
  }

  /** Discards all samples, so that nothing is smoothed across a change of lineage. */
  restart(): void {
    this.samples = []
    this.presentSince.clear()
    this.offsetMs = Infinity
    this.arrivedAtMs = -Infinity
    this.clock = null
  }

  sample(nowMs: number): Points {
    this.advance(nowMs)
    return this.clock === null ? {} : this.at(this.clock, nowMs)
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
    const farthest = this.idles ? Infinity : newest.clock + extrapolationMsMax / this.tickMs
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

  /** The positions at a tick, with their errors if `nowMs` is given. Objects that the latest view lacks are omitted. */
  private at(clock: number, nowMs?: number): Points {
    let index = this.samples.length - 1
    while (index > 0 && this.samples[index - 1]!.clock > clock) index--
    if (this.segment?.index !== index) this.segment = { index, movements: this.movementsTo(index) }
    const share = this.shareOf(index, clock)
    const points: Record<string, Point> = {}
    for (const { from, name, to } of this.segment.movements) {
      const point = from === null || share === 1 ? to : mix(from, to, share)
      points[name] = nowMs === undefined ? point : this.errors.shown(name, point, nowMs)
    }
    return points
  }

  /** How much of the movement towards a sample is complete at this tick. It exceeds 1 while extrapolating. */
  private shareOf(index: number, clock: number): number {
    if (index === 0) return 1
    const from = this.samples[index - 1]!.clock
    const to = this.samples[index]!.clock
    if (clock < to) return (clock - from) / (to - from)
    if (this.idles) return 1
    const most = extrapolationMsMax / this.tickMs
    const ahead = Math.min(most, clock - to)
    // The speed falls linearly to zero at `most`.
    return 1 + (ahead - (ahead * ahead) / (2 * most)) / (to - from)
  }

  /** An object that has appeared or returned since the previous sample waits at its first position. */
  private movementsTo(index: number): ReadonlyArray<Movement> {
    const { presentSince, samples, settings } = this
    const previous = samples[index - 1]
    const received = samples.at(-1 - this.foreseen)!.clock
    return Object.keys(samples.at(-1)!.points).map((name) => {
      const since = presentSince.get(name) ?? received
      let first = index
      while (samples[first]!.clock < since || !Object.hasOwn(samples[first]!.points, name)) first++
      const to = samples[first]!.points[name] ?? []
      const from = previous !== undefined && previous.clock >= since ? previous.points[name] ?? to : to
      const far = distance(from, to)
      return { name, from: far > 0 && !(far > settings.snapBeyond) ? from : null, to }
    })
  }
}
