/**
 * Fades out the error between an object's drawn and true positions, halving it every half-life at a limited speed so
 * that nothing jumps. An error above `snapBeyond` counts as a teleport and is not faded.
 */
import type { Point } from "./Smoothing.ts"

export interface CorrectionSettings {
  /**
   * The maximum correction speed, in units per second, on top of the object's own speed.
   * @default 150
   */
  readonly perSecondMax: number
  /**
   * The time in which an error is halved.
   * @default 45
   */
  readonly halfLifeMs: number
  /**
   * Larger errors are corrected immediately.
   * @default Infinity
   */
  readonly snapBeyond: number
}

/** 150 units per second is 2.5 units per frame at 60 frames per second. */
export const defaultCorrection: CorrectionSettings = { perSecondMax: 150, halfLifeMs: 45, snapBeyond: Infinity }

export class Correction {
  private error: Point | null = null
  private atMs = 0

  constructor(private readonly settings: CorrectionSettings = defaultCorrection) {}

  /** Records that the object was drawn at `before` but is really at `after`. */
  moved(before: Point, after: Point, nowMs: number): void {
    const error = before.map((value, axis) => value - after[axis]!)
    this.error = length(error) > this.settings.snapBeyond ? null : error
    this.atMs = nowMs
  }

  /** The position to draw: `point` plus the remaining error. */
  shown(point: Point, nowMs: number): Point {
    this.fade(nowMs)
    const { error } = this
    return error === null ? point : point.map((value, axis) => value + error[axis]!)
  }

  private fade(nowMs: number): void {
    const passedMs = nowMs - this.atMs
    if (this.error === null || !(passedMs > 0)) return
    this.atMs = nowMs
    const { halfLifeMs, perSecondMax } = this.settings
    const size = length(this.error)
    const wanted = size * (1 - 0.5 ** (passedMs / halfLifeMs))
    const left = size - Math.min(wanted, (perSecondMax * passedMs) / 1000)
    this.error = left < 0.01 ? null : this.error.map((value) => (value * left) / size)
  }
}

export const length = (vector: Point): number => Math.sqrt(vector.reduce((sum, value) => sum + value * value, 0))
