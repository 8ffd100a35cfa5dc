/** Metrics specific to runners and gateways. */
import { Effect, Metric, MetricBoundaries, MetricLabel } from "effect"
import * as NodeLabels from "../../../services/node/NodeLabels.ts"
import { storageUp } from "../../../services/storage/DiskHealth.ts"

const seconds = MetricBoundaries.fromIterable([0.005, 0.01, 0.02, 0.04, 0.08, 0.15, 0.3, 0.5, 1, 2, 3, 10])
const counter = (name: string, description: string) =>
  Metric.counter(`hostless_${name}_total`, { description, incremental: true })
const gauge = (name: string, description: string) => Metric.gauge(`hostless_${name}`, { description })

const metrics = {
  rooms: gauge("runner_rooms", "Rooms hosted by this runner."),
  unprotected: gauge(
    "runner_rooms_without_standby",
    "Rooms hosted by this runner that have no standby."
  ),
  lag: gauge("standby_lag_seconds", "Age of the oldest event that a standby has not acknowledged."),
  storage: storageUp,
  readable: gauge("storage_readable", "Whether this runner can read the cluster storage."),
  writable: gauge("storage_writable", "Whether this runner can write to the cluster storage."),
  takeovers: counter("takeovers", "Rooms that this runner took over as their standby, by cause."),
  placements: counter(
    "placements",
    "Rooms started on this runner, by cause: opened, woken from the journal, or migrated."
  ),
  unmigrated: counter("migration_failures", "Rooms that this runner could not load, or migrate from an older version."),
  passivations: counter("passivations", "Idle rooms unloaded to the journal."),
  desyncs: counter("desyncs", "Times that a room's state here differed from its owner's."),
  received: counter("gateway_received_bytes", "Bytes that this gateway received from runners."),
  failovers: Metric.histogram(
    "hostless_room_interregnum_seconds",
    seconds,
    "Failover time seen by this gateway, by cause: from a room's last tick in one epoch to its first in the next."
  )
}

export type Measure = (name: keyof typeof metrics, value: number, cause?: string) => void

export const make: Effect.Effect<Measure> = Effect.map(NodeLabels.ofMetrics, (labels) => (name, value, cause) => {
  metrics[name].unsafeUpdate(value, cause === undefined ? labels : [...labels, MetricLabel.make("cause", cause)])
})
