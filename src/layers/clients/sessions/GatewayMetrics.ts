/** Metrics about a node's client connections. */
import { Effect, Metric, type MetricLabel, Record } from "effect"
import * as NodeLabels from "../../../services/node/NodeLabels.ts"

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
  screens: gauge("hostless_screens", "Clients connected to this node."),
  rejected: counter("hostless_screen_messages_rejected_total", "Client messages that failed validation."),
  refused: counter("hostless_screens_refused_total", "WebSockets that were refused for their host, origin or key."),
  limited: counter(
    "hostless_screen_messages_limited_total",
    "Client messages dropped by the rate limit."
  ),
  slow: counter(
    "hostless_screens_slow_total",
    "Clients disconnected for reading too slowly."
  ),
  viewsSent: counter("hostless_views_sent_total", "Views sent to clients."),
  viewsEncoded: counter("hostless_views_encoded_total", "Views encoded: once per room, however many clients watch."),
  viewsSkipped: counter("hostless_views_skipped_total", "Views skipped because a client was slow.")
} as const

/** One function per metric. It takes a counter's increment or a gauge's value. */
type Updates = { readonly [Name in keyof typeof metrics]: (value: number) => void }

export interface GatewayMetrics extends Omit<Updates, `views${string}`> {
  /** Counts since the last `flushViews`. They are batched because updating a metric costs more than encoding a view. */
  readonly views: { sent: number; encoded: number; skipped: number }
  readonly flushViews: () => void
}

/** Creates the metrics, labelled with the current node. */
export const make: Effect.Effect<GatewayMetrics> = Effect.map(NodeLabels.ofMetrics, (labels) => {
  const updates = Record.map(metrics, (metric) => metric(labels))
  const views = { sent: 0, encoded: 0, skipped: 0 }
  const flushViews = (): void => {
    if (views.sent > 0) updates.viewsSent(views.sent)
    if (views.encoded > 0) updates.viewsEncoded(views.encoded)
    if (views.skipped > 0) updates.viewsSkipped(views.skipped)
    views.sent = views.encoded = views.skipped = 0
  }
  return { ...updates, views, flushViews }
})
