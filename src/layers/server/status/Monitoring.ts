/** The log lines and gauges that show an operator the health of a runner or gateway (docs/monitoring.md). */
import { Effect, Layer, Metric, MetricLabel, Runtime } from "effect"
import { ConditionTimer } from "../../../core/cluster/ConditionTimer.ts"
import type { CutChange } from "../../../core/cluster/Cuts.ts"
import { empty } from "../../../core/cluster/Registry.ts"
import type { LogEvent } from "../../../core/cluster/RegistryEvents.ts"
import * as RegistryEvents from "../../../core/cluster/RegistryEvents.ts"
import { TokenBucket } from "../../../core/network/admission/TokenBucket.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { FailureDetector } from "../../../services/network/FailureDetector.ts"
import { idleMs, paced } from "../../../services/node/Activity.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import * as NodeLabels from "../../../services/node/NodeLabels.ts"
import { NodeStatus } from "../../../services/node/NodeStatus.ts"
import { supervised } from "../../../services/node/Supervisor.ts"
import { KnownRegistry } from "../placement/KnownRegistry.ts"
import { OwnLink } from "../placement/OwnLink.ts"
import { Routes } from "../placement/Routes.ts"

/** The burst is enough for a full cluster to join at once. */
const linesPerSecond = 2
const burst = 256

/**
 * Writes a runner's or gateway's events to the log, at a limited rate. Returns a synchronous function, which still
 * works while the node shuts down. A line that follows dropped ones has their number in `suppressed`.
 */
export const makeOperatorLog: Effect.Effect<(event: LogEvent) => void> = Effect.gen(function*() {
  const clock = yield* Effect.clock
  const run = Runtime.runSync(yield* Effect.runtime<never>())
  const nowMs = (): number => Monotonic.nowMs(clock)
  const bucket = new TokenBucket(linesPerSecond, burst, nowMs())
  let suppressed = 0
  return ({ level, notes, text }: LogEvent): void => {
    if (!bucket.take(1, nowMs())) return void suppressed++
    const line = level === "info" ? Effect.logInfo(text) : Effect.logWarning(text)
    run(Effect.annotateLogs(line, suppressed === 0 ? notes : { ...notes, suppressed }))
    suppressed = 0
  }
})

/** A label of the gauges, because a server has both in one process. */
type Role = "runner" | "gateway"

const checkEveryMs = 250
/** A process that is not ready for a shorter time, as during any move of a shard, does not log it. */
const notReadyAfterMs = 1_000

const gauge = (name: string, description: string) => Metric.gauge(`hostless_${name}`, { description })

const metrics = {
  ready: gauge("ready", "Whether this runner or gateway is ready for players."),
  unreachable: gauge("peers_unreachable", "Peers to which this process has no route."),
  relayed: gauge("peers_relayed", "Peers that this process only reaches through others.")
}

const gauges = (role: Role) =>
  Effect.map(NodeLabels.ofMetrics, (labels) => (name: keyof typeof metrics, value: number): void => {
    metrics[name].unsafeUpdate(value, [...labels, MetricLabel.make("role", role)])
  })

const ofCut = ({ _tag, cut: { name: peer, via } }: CutChange): RegistryEvents.LogEvent =>
  _tag === "healed"
    ? { level: "info", text: "direct link restored", notes: { peer } }
    : via.length === 0
    ? { level: "warning", text: "peer unreachable", notes: { peer } }
    : { level: "warning", text: "link relayed", notes: { peer, via: via.join(",") } }

/** Reports peers, runners and cuts. Build it before the engine, so that it sees the drain on shutdown. */
export const cluster = (role: Role) =>
  Layer.scopedDiscard(Effect.gen(function*() {
    const [detector, known, routes] = yield* Effect.all([FailureDetector, KnownRegistry, Routes])
    const [log, set] = yield* Effect.all([makeOperatorLog, gauges(role)])

    // Connections have their own rate limit, so a flapping peer cannot suppress the other events.
    const logLink = yield* makeOperatorLog
    const ownLink = yield* OwnLink
    const linked = new Map<PeerId, string>()
    yield* detector.watch((change) =>
      Effect.sync(() => {
        if (change._tag === "up" && change.peer.peerId === ownLink?.peer?.peerId) return
        if (change._tag === "up" && !linked.has(change.peer.peerId)) {
          const { address, name, peerId } = change.peer
          linked.set(peerId, name)
          logLink({ level: "info", text: "peer connected", notes: { peer: name, address } })
        } else if (change._tag === "down" && change.reason !== "renewed" && linked.has(change.peerId)) {
          const { peerId, reason } = change
          logLink({ level: "info", text: "peer disconnected", notes: { peer: linked.get(peerId)!, reason } })
          linked.delete(peerId)
        }
      })
    )

    let before = empty
    const learn = (): void => {
      RegistryEvents.between(before, known.now).forEach(log)
      before = known.now
    }
    // The runner in this process reports the same.
    if (role === "runner" || ownLink === null) {
      learn()
      known.watch(learn)
    }

    routes.watch((change) => change._tag !== "gone" && log(ofCut(change)))

    const look = (): void => {
      const cuts = routes.cuts()
      const unreachable = cuts.filter(({ via }) => via.length === 0).length
      set("unreachable", unreachable)
      set("relayed", cuts.length - unreachable)
    }
    look()
    yield* supervised("cluster monitor", paced(checkEveryMs, idleMs, Effect.sync(look)))
  }))

/** Reports whether the process is ready, and why not. */
export const readiness = (role: Role) =>
  Layer.scopedDiscard(Effect.gen(function*() {
    const { notReady = Effect.succeed(null) } = yield* NodeStatus
    const [log, set, nowMs] = yield* Effect.all([makeOperatorLog, gauges(role), Monotonic.reader])
    const reasons = new ConditionTimer<string>(notReadyAfterMs)
    let isLoggedReady = false
    const look = Effect.map(notReady, (now) => {
      set("ready", Number(now === null))
      for (const reason of reasons.look(now === null ? [] : [now], nowMs()).began) {
        isLoggedReady = false
        log({ level: "info", text: "not ready", notes: { role, reason } })
      }
      if (now !== null || isLoggedReady) return
      isLoggedReady = true
      log({ level: "info", text: "ready", notes: { role } })
    })
    yield* look
    yield* supervised("readiness monitor", paced(checkEveryMs, idleMs, look))
  }))
