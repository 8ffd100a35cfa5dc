/**
 * Draws one seat's private views: interpolates their objects, and predicts the player's own.
 *
 * Such a view is often a window on a larger world. While a client misses views, an object can leave that window and return
 * elsewhere, so nothing is smoothed across a long gap or from one history to another.
 */
import type { SeatId } from "../../../protocol/Ids.ts"
import type { Ledger } from "../../room/InputLedger.ts"
import { Prediction } from "../prediction/Prediction.ts"
import { continues } from "../session/Continuation.ts"
import type { ReceivedView } from "../session/Views.ts"
import { type Point, type Points, Smoothing } from "./Smoothing.ts"

// oxlint-disable-next-line typescript/no-explicit-any -- each game has its own view types
export type PredictPrivate = (privateView: any, seat: SeatId, inputs: ReadonlyArray<never>, view: any) => unknown

export interface PrivateMotionSettings {
  readonly tickRate: number
  readonly seat: SeatId
  readonly track: (privateView: unknown, seat: SeatId) => Points
  readonly predict: PredictPrivate | undefined
  /** These are described in `Motion`. */
  readonly predicts?: "own" | "everything" | undefined
  readonly snapBeyond?: number | undefined
  readonly aheadMsMax?: number | undefined
  /** For how many ticks the node may send nothing because the private view is unchanged. */
  readonly unsentTicks: number
  readonly failed: (name: string, thrown: unknown) => void
}

/** The longest gap that is smoothed while the host and the connection stay, or `gapTicksMin` if ticks are slow. */
const gapMsMax = 250
const gapTicksMin = 2

export class PrivateMotion {
  readonly prediction: Prediction<unknown> | null
  private readonly smoothing: Smoothing
  private latest: ReceivedView & { readonly points: Points } | null = null
  private hasReconnected = false
  private viewedAtMs = 0

  constructor(private readonly settings: PrivateMotionSettings) {
    const common = { ...settings, snapBeyond: settings.snapBeyond ?? Infinity }
    this.smoothing = new Smoothing(common)
    this.prediction = settings.predict === undefined ? null : new Prediction<unknown>({
      ...common,
      predict: (privateView, inputs) => this.predict(privateView, inputs),
      points: (privateView) => this.predictedAmong(this.track(privateView))
    })
  }

  /** The positions in the latest view. */
  get confirmed(): Points | undefined {
    return this.latest?.points
  }

  /** See `Smoothing.clock`. */
  get clock(): number | null {
    return this.smoothing.clock
  }

  reconnected(): void {
    this.hasReconnected = true
  }

  /** `pending` are the player's inputs that the view does not include. For `idles`, see `Smoothing.update`. */
  viewed({ epoch, own, view }: ReceivedView, pending: Ledger["pending"], nowMs: number, idles = false): void {
    const { prediction, settings: { seat, tickRate, unsentTicks }, smoothing } = this
    const before = this.latest?.view
    if (own?.seat !== seat || own.privateView === null) {
      this.latest = null
      return prediction?.restart()
    }
    const gapTicks = Math.max(gapTicksMin, gapMsMax * tickRate / 1_000)
    const hasStalled = !idles && nowMs - this.viewedAtMs > 2 * gapTicks * 1_000 / tickRate
    this.viewedAtMs = nowMs
    const isInterrupted = this.hasReconnected || hasStalled || epoch !== this.latest?.epoch
    // An idle room's clock advances without events, and then the client has missed nothing.
    const follows = before !== undefined && continues(before, view) && before.match?.round === view.match?.round &&
      Math.min(view.clock - before.clock, view.seq - before.seq) <= (isInterrupted ? 1 : gapTicks)
    // After a stalled connection, many views arrive at once. Playing them back would show the past for seconds.
    const isBehind = view.clock - (smoothing.clock ?? view.clock) > smoothing.delayTicks + gapTicks
    if (!follows || isBehind) smoothing.restart()
    const points = this.track(own.privateView)
    this.latest = { epoch, view, points }
    this.hasReconnected = false
    smoothing.update(view.clock, points, nowMs, Array.from({ length: unsentTicks }, () => points), idles)

    const plays = (view.match?.stage ?? "playing") === "playing" && view.moderation?.muted.includes(seat) !== true
    if (!follows || !plays) prediction?.restartWith(pending, nowMs)
    if (plays) prediction?.push(own.privateView, view.clock, own.ack[0], nowMs)
  }

  /** `shared` are the positions from the shared view. `privateView` is set only while it is predicted. */
  draw(shared: Points, nowMs: number): { readonly privateView?: unknown; readonly points: Points } {
    if (this.latest === null) return { points: shared }
    const points: Record<string, Point> = this.smoothing.sample(nowMs)
    for (const name in shared) points[name] ??= shared[name]!
    const own = this.prediction?.sample(nowMs)
    return own ? { privateView: own.view, points: Object.assign(points, own.points) } : { points }
  }

  private predictedAmong(points: Points): Points {
    const { predicts, seat } = this.settings
    if (predicts === "everything") return points
    const own = {} as Record<string, Point>
    const whole = `${seat}`
    const prefix = `${seat}:`
    for (const name in points) if (name === whole || name.startsWith(prefix)) own[name] = points[name]!
    return own
  }

  private track(privateView: unknown): Points {
    const { failed, seat, track } = this.settings
    try {
      const points = track(privateView, seat)
      for (const name of Object.keys(points)) {
        if (points[name]?.map === undefined) throw new TypeError(`"${name}" must be a list of numbers, such as [x, y].`)
      }
      return points
    } catch (thrown) {
      failed("trackPrivate", thrown)
      return {}
    }
  }

  private predict(privateView: unknown, inputs: ReadonlyArray<unknown>): unknown {
    const { failed, predict, seat } = this.settings
    try {
      const next = predict!(privateView, seat, inputs as ReadonlyArray<never>, this.latest!.view.game)
      if (next === undefined) throw new TypeError("It must return the next private view.")
      return next ?? privateView
    } catch (thrown) {
      failed("predictPrivate", thrown)
      return privateView
    }
  }
}
