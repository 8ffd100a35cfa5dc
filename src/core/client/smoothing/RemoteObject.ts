/**
 * Draws a remote object smoothly from infrequent updates that arrive with latency, jitter and loss.
 *
 * Times are in milliseconds: `nowMs` on the receiver's monotonic clock, and `stampMs` on the sender's or relay's clock.
 */
import { Correction, type CorrectionSettings, defaultCorrection } from "./Correction.ts"
import { History, type Sample } from "./History.ts"
import { SharedClock } from "./SharedClock.ts"
import type { Point } from "./Smoothing.ts"

/**
 * The smoothing methods.
 * - `latest`: the last known position.
 * - `extrapolation`: the last position plus velocity times age.
 * - `interpolation`: between two samples, delayed by as much as the jitter requires.
 * - `history`: extrapolation that continues turns and bounces off walls.
 * - `combined`: `history`, with errors faded out instead of jumping.
 */
export const methods = ["latest", "extrapolation", "interpolation", "history", "combined"] as const
export type Method = (typeof methods)[number]

export interface RemoteObjectSettings {
  readonly method: Method
  /** The bounce limits on each axis. By default they are learned from observed bounces. */
  readonly walls?: ReadonlyArray<readonly [low: number, high: number]> | undefined
  readonly correction?: Partial<CorrectionSettings> | undefined
}

/** The extrapolation limit. After this long without updates, an object stops. */
export const foreseenMsMax = 1_000

/** The playback speed while interpolation catches up. */
const catchUp = 4 / 3

/**
 * Smooths one remote object. Call `push` with each update and `sample` for each frame.
 * @example
 * ```ts
 * const ball = new RemoteObject({ method: "combined" })
 * ball.push({ stampMs: 1_000, point: [10, 20], velocity: [300, 0] }, performance.now())
 * const position = ball.sample(performance.now())
 * ```
 */
export class RemoteObject {
  /**
   * The minimum one-way latency, such as half the round trip. Extrapolation adds it to estimate the present position.
   */
  lagMs = 0
  private readonly clock = new SharedClock()
  private readonly history: History
  private readonly correction: Correction
  private shownStampMs = -Infinity
  private shownAtMs = 0

  constructor(readonly settings: RemoteObjectSettings) {
    this.history = new History(settings.walls)
    this.correction = new Correction({ ...defaultCorrection, ...settings.correction })
  }

  /** How far in the past `interpolation` draws the object, in milliseconds. */
  get delayMs(): number {
    return this.clock.delayMs
  }

  get jitterMs(): number {
    return this.clock.jitterMs
  }

  /** Adds an update. One that is older than the latest is ignored. */
  push(sample: Sample, nowMs: number): void {
    const before = this.sample(nowMs)
    if (this.clock.heard(sample.stampMs, nowMs)) {
      this.history.restart()
      this.shownStampMs = -Infinity
    }
    if (!this.history.add(sample)) return
    const after = this.at(nowMs)
    if (before !== null && after !== null) this.correction.moved(before, after, nowMs)
  }

  /** The position to draw now, or null before the first update. */
  sample(nowMs: number): Point | null {
    const point = this.at(nowMs)
    if (point === null || this.settings.method !== "combined") return point
    return this.correction.shown(point, nowMs)
  }

  private at(nowMs: number): Point | null {
    const newest = this.history.newest
    const clock = this.clock.at(nowMs)
    if (newest === undefined || clock === null) return null
    const stampMs = Math.min(clock + this.lagMs, newest.stampMs + foreseenMsMax)
    switch (this.settings.method) {
      case "latest":
        return newest.point
      case "extrapolation":
        return this.history.extrapolated(stampMs)
      case "interpolation":
        return this.history.interpolated(this.advanced(clock - this.clock.delayMs, newest.stampMs, nowMs))
      default:
        return this.history.predicted(stampMs)
    }
  }

  /**
   * Advances the drawn time. It never goes back, waits at the latest sample, and runs at most a third faster to catch
   * up.
   */
  private advanced(wantedMs: number, knownMs: number, nowMs: number): number {
    const passedMs = Math.max(0, nowMs - this.shownAtMs)
    const catchesUp = this.shownStampMs + passedMs * catchUp
    const isAdrift = wantedMs - catchesUp > foreseenMsMax
    this.shownAtMs = nowMs
    this.shownStampMs = Math.max(this.shownStampMs, Math.min(wantedMs, knownMs, isAdrift ? Infinity : catchesUp))
    return this.shownStampMs
  }
}
