/** An object's recent samples, for interpolating and extrapolating its position. */
import { length } from "./Correction.ts"
import type { Point } from "./Smoothing.ts"

/**
 * Learns where an object bounces. Two samples with opposite velocities on an axis determine the turning point between
 * them. If two of the last three turning points agree, there is a wall. An object that turns anywhere, such as a
 * player, gets no walls.
 */
const agreeWithin = 4
const turnsKept = 3

/** The wall at one end of an axis. */
class Side {
  private turns: Array<number> = []
  wall: number | null = null

  turned(at: number): void {
    this.turns = [at, ...this.turns].slice(0, turnsKept)
    this.wall = null
    for (let i = 0; i < this.turns.length; i++) {
      for (let j = i + 1; j < this.turns.length; j++) {
        if (this.wall === null && Math.abs(this.turns[i]! - this.turns[j]!) <= agreeWithin) {
          this.wall = (this.turns[i]! + this.turns[j]!) / 2
        }
      }
    }
  }

  /** Forgets the wall, because the object was seen beyond it. */
  passed(): void {
    this.turns = []
    this.wall = null
  }
}

class Walls {
  private readonly low = new Side()
  private readonly high = new Side()

  /** `told` gives walls that are known in advance. They are never relearned. */
  constructor(private readonly told: readonly [low: number, high: number] | null = null) {}

  /** Speeds in units per millisecond. */
  learn(a: number, speedA: number, b: number, speedB: number, passedMs: number): void {
    if (this.told !== null) return
    if (this.low.wall !== null && b < this.low.wall - agreeWithin) this.low.passed()
    if (this.high.wall !== null && b > this.high.wall + agreeWithin) this.high.passed()
    // A bounce reverses the velocity and keeps the speed.
    if (speedA * speedB >= 0 || Math.abs(speedA + speedB) > 0.1 * Math.abs(speedA)) return
    const way = Math.abs(speedA) * passedMs
    if (Math.abs(a - b) > way) return
    if (speedA > 0) this.high.turned((a + b + way) / 2)
    else this.low.turned((a + b - way) / 2)
  }

  /** Reflects `value`, a position extrapolated from `from`, off the walls. */
  folded(from: number, value: number): number {
    const low = Math.min(this.told?.[0] ?? this.low.wall ?? -Infinity, from)
    const high = Math.max(this.told?.[1] ?? this.high.wall ?? Infinity, from)
    let at = value
    if (high - low >= agreeWithin) {
      // Each reflection accounts for one crossing. Beyond 16 the estimate is useless anyway.
      for (let folds = 0; folds < 16 && (at < low || at > high); folds++) at = at > high ? 2 * high - at : 2 * low - at
    }
    return Math.min(high, Math.max(low, at))
  }
}

export interface Sample {
  /** When the sample was taken, on the sender's clock. */
  readonly stampMs: number
  readonly point: Point
  /** In units per second. If omitted, it is estimated from the positions. */
  readonly velocity?: Point | undefined
}

const kept = 32
/** How long a turn is extrapolated before the object is assumed to go straight. */
const turningMsMax = 200

export class History {
  private samples: Array<Sample> = []
  private readonly walls: Array<Walls>

  /** `walls` gives the known bounce limits on each axis. */
  constructor(walls: ReadonlyArray<readonly [low: number, high: number]> = []) {
    this.walls = walls.map((told) => new Walls(told))
  }

  get newest(): Sample | undefined {
    return this.samples.at(-1)
  }

  /** Adds a sample. Returns false, and ignores it, if it is not the newest. */
  add(sample: Sample): boolean {
    const before = this.newest
    if (before !== undefined && sample.stampMs <= before.stampMs) return false
    this.samples.push(sample)
    if (this.samples.length > kept) this.samples.shift()
    if (before !== undefined) this.learn(before, sample)
    return true
  }

  /** Discards the samples after the sender's clock has changed. The walls are kept. */
  restart(): void {
    this.samples = []
  }

  /** Interpolates between the surrounding samples. Outside their range, returns the first or last position. */
  interpolated(stampMs: number): Point | null {
    const last = this.newest
    if (last === undefined || stampMs >= last.stampMs) return last?.point ?? null
    let after = this.samples.length - 1
    while (after > 0 && this.samples[after - 1]!.stampMs > stampMs) after--
    const to = this.samples[after]!
    const from = this.samples[after - 1]
    if (from === undefined) return to.point
    const share = (stampMs - from.stampMs) / (to.stampMs - from.stampMs)
    return to.point.map((value, axis) => from.point[axis]! + (value - from.point[axis]!) * share)
  }

  /** Extrapolates linearly from the latest sample. */
  extrapolated(stampMs: number): Point | null {
    const last = this.newest
    if (last === undefined) return null
    const speed = this.speedOf(this.samples.length - 1)
    return last.point.map((value, axis) => value + speed[axis]! * (stampMs - last.stampMs))
  }

  /** Like `extrapolated`, but continues a recent turn and bounces off known walls. */
  predicted(stampMs: number): Point | null {
    const last = this.newest
    if (last === undefined) return null
    const speed = this.speedOf(this.samples.length - 1)
    const ageMs = stampMs - last.stampMs
    const bend = this.bend()
    const bentMs = Math.min(ageMs, turningMsMax)
    return last.point.map((value, axis) => {
      const straight = value + speed[axis]! * ageMs
      const bent = bend === null ? 0 : bend[axis]! * bentMs * (ageMs - bentMs / 2)
      return this.walls[axis]?.folded(value, straight + bent) ?? straight + bent
    })
  }

  /** Units per millisecond. */
  private speedOf(index: number): Point {
    const sample = this.samples[index]!
    if (sample.velocity !== undefined) return sample.velocity.map((value) => value / 1000)
    const before = this.samples[index - 1]
    if (before === undefined) return sample.point.map(() => 0)
    const passed = sample.stampMs - before.stampMs
    return sample.point.map((value, axis) => (value - before.point[axis]!) / passed)
  }

  /** The acceleration per millisecond if the last two estimates roughly agree, otherwise null. */
  private bend(): Point | null {
    const last = this.samples.length - 1
    if (last < 3) return null
    const between = (index: number): Point => {
      const passed = this.samples[index]!.stampMs - this.samples[index - 1]!.stampMs
      const a = this.speedOf(index - 1)
      const b = this.speedOf(index)
      return b.map((value, axis) => (value - a[axis]!) / passed)
    }
    const older = between(last - 1)
    const newer = between(last)
    const apart = length(newer.map((value, axis) => value - older[axis]!))
    return apart > 0.5 * length(newer) ? null : newer.map((value, axis) => (value + older[axis]!) / 2)
  }

  private learn(from: Sample, to: Sample): void {
    const passed = to.stampMs - from.stampMs
    // Learn walls only from reported velocities, because one estimated from positions is wrong around a bounce.
    if (from.velocity === undefined || to.velocity === undefined) return
    for (let axis = 0; axis < to.point.length; axis++) {
      const walls = this.walls[axis] ??= new Walls()
      walls.learn(from.point[axis]!, from.velocity[axis]! / 1000, to.point[axis]!, to.velocity[axis]! / 1000, passed)
    }
  }
}
