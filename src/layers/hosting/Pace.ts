/** How evenly a host ticks: how far it may fall behind, and a metric of its deviation. */
import { Metric, MetricBoundaries, type MetricLabel } from "effect"

/** A host that falls further behind than this many ticks skips them. */
export const ticksBehindMax = 8

const boundsMs = [0.1, 0.25, 0.5, 0.75, 1, 1.5, 2, 3, 4, 6, 8, 12, 16, 25, 50, 100, 250]

const deviation = Metric.histogram(
  "hostless_tick_deviation_seconds",
  MetricBoundaries.fromIterable(boundsMs.map((ms) => ms / 1_000)),
  "Absolute difference between this host's tick interval and the game's tick period."
)

export class Pace {
  private lastMs: number | null = null
  private readonly deviation: typeof deviation

  constructor(private readonly periodMs: number, labels: ReadonlyArray<MetricLabel.MetricLabel>) {
    this.deviation = Metric.taggedWithLabels(deviation, labels)
  }

  /** A tick starts at `nowMs`, in monotonic milliseconds. */
  ticked(nowMs: number): void {
    if (this.lastMs !== null) this.deviation.unsafeUpdate(Math.abs(nowMs - this.lastMs - this.periodMs) / 1_000, [])
    this.lastMs = nowMs
  }

  /** This node has stopped ticking. */
  paused(): void {
    this.lastMs = null
  }
}
