/** What a node's gateway counts. */
import { Effect, Metric, type MetricLabel, Record } from "effect"
import * as NodeLabels from "../../services/NodeLabels.ts"

type Labels = ReadonlyArray<MetricLabel.MetricLabel>

const counter = (name: string, description: string) => (labels: Labels) => {
  const own = Metric.taggedWithLabels(Metric.counter(name, { description, incremental: true }), labels)
  return (more: number): void => own.unsafeUpdate(more, [])
}

const gauge = (name: string, description: string) => (labels: Labels) => {
  const own = Metric.taggedWithLabels(Metric.gauge(name, { description }), labels)
  return (value: number): void => own.unsafeUpdate(value, [])
}

const metrics = {
  screens: gauge("hostless_screens", "Screens that are connected to this node."),
  rejected: counter("hostless_screen_messages_rejected_total", "Messages of screens that no schema takes."),
  refused: counter("hostless_screens_refused_total", "WebSockets that were refused for their host, origin or key."),
  limited: counter(
    "hostless_screen_messages_limited_total",
    "Messages of screens that were dropped because they came too fast."
  ),
  slow: counter(
    "hostless_screens_slow_total",
    "Screens that were closed because they did not take what they were sent."
  ),
  viewsSent: counter("hostless_views_sent_total", "Views sent to screens."),
  viewsEncoded: counter("hostless_views_encoded_total", "Views encoded: once per room, however many screens watch."),
  viewsSkipped: counter("hostless_views_skipped_total", "Views that a slow screen was spared.")
} as const

/** Each takes how many more there were, or are. */
type Updates = { readonly [Name in keyof typeof metrics]: (value: number) => void }

export interface GatewayMetrics extends Omit<Updates, `views${string}`> {
  /** Since the last `tellViews`. To update a metric takes longer than to encode a view. */
  readonly views: { sent: number; encoded: number; skipped: number }
  readonly tellViews: () => void
}

/** Those of the node that asks. */
export const make: Effect.Effect<GatewayMetrics> = Effect.map(NodeLabels.ofMetrics, (labels) => {
  const updates = Record.map(metrics, (metric) => metric(labels))
  const views = { sent: 0, encoded: 0, skipped: 0 }
  const tellViews = (): void => {
    if (views.sent > 0) updates.viewsSent(views.sent)
    if (views.encoded > 0) updates.viewsEncoded(views.encoded)
    if (views.skipped > 0) updates.viewsSkipped(views.skipped)
    views.sent = views.encoded = views.skipped = 0
  }
  return { ...updates, views, tellViews }
})
