/** What runners and gateways measure, besides what every node does. */
import { Effect, Metric, MetricBoundaries, MetricLabel } from "effect"
import * as NodeLabels from "../../services/NodeLabels.ts"

const seconds = MetricBoundaries.fromIterable([0.005, 0.01, 0.02, 0.04, 0.08, 0.15, 0.3, 0.5, 1, 2, 3, 10])
const counter = (name: string, description: string) =>
  Metric.counter(`hostless_${name}_total`, { description, incremental: true })
const gauge = (name: string, description: string) => Metric.gauge(`hostless_${name}`, { description })

const metrics = {
  rooms: gauge("runner_rooms", "Rooms that this runner hosts."),
  unprotected: gauge(
    "runner_rooms_without_standby",
    "Of those, the ones that no other runner could go on with at once."
  ),
  lag: gauge("standby_lag_seconds", "How long the oldest event has waited that a standby has not confirmed."),
  storage: gauge("storage_up", "Whether the cluster's storage has answered the last time."),
  takeovers: counter("takeovers", "Rooms that this runner went on with as their standby, by cause."),
  placements: counter("placements", "Rooms that began at this runner, by cause: opened, or woken from the journal."),
  passivations: counter("passivations", "Rooms that went to sleep in the journal."),
  desyncs: counter("desyncs", "Times that a room was folded to another state here than at its owner."),
  received: counter("gateway_received_bytes", "Bytes that this gateway got from runners."),
  interregna: Metric.histogram(
    "hostless_room_interregnum_seconds",
    seconds,
    "From a room's last tick under one reign to its first under the next, at this gateway, by cause."
  )
}

export type Measure = (name: keyof typeof metrics, value: number, cause?: string) => void

export const make: Effect.Effect<Measure> = Effect.map(NodeLabels.ofMetrics, (labels) => (name, value, cause) => {
  metrics[name].unsafeUpdate(value, cause === undefined ? labels : [...labels, MetricLabel.make("cause", cause)])
})
