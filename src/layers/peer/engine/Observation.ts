/**
 * Observability for a node: peers, host changes, failover times, rollbacks and queue depths. It updates Effect metrics
 * tagged with the node and cluster, logs at `info` level, and records each failover as a trace. On the host it
 * also checks the rooms' states.
 */
import {
  Clock,
  Context,
  Effect,
  Exit,
  Layer,
  Mailbox,
  Metric,
  MetricBoundaries,
  MetricLabel,
  Option,
  Schedule,
  Stream,
  type Tracer
} from "effect"
import { mainRoom } from "../../../protocol/Ids.ts"
import { equals, type ReignRef } from "../../../protocol/Reign.ts"
import { Election, type Standing } from "../../../services/Election.ts"
import { GameServer } from "../../../services/GameServer.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { Replica, type ReplicaService } from "../../../services/host/Replica.ts"
import { MessageQueues } from "../../../services/MessageQueues.ts"
import { FailureDetector, type HealthChange } from "../../../services/network/FailureDetector.ts"
import * as NodeLabels from "../../../services/node/NodeLabels.ts"
import { background, supervised } from "../../../services/node/Supervisor.ts"
import * as NoHostReason from "../../consensus/election/NoHostReason.ts"
import * as StateAudit from "../../hosting/StateAudit.ts"
import { select } from "../../network/queues/Select.ts"
import { inline } from "../../network/queues/Subscribers.ts"

type Notice = Stream.Stream.Success<ReplicaService["notices"]>

const counter = (name: string, description: string) => Metric.counter(name, { description, incremental: true })

const links = Metric.gauge("hostless_links", { description: "Nodes linked to this one." })
const hosting = Metric.gauge("hostless_hosting", { description: "1 while this node is the host, otherwise 0." })
const waiting = Metric.gauge("hostless_queue_messages", { description: "Queued messages, by conversation." })
const lag = Metric.gauge("hostless_replication_lag_events", {
  description: "On the host: how many events the slowest follower is behind."
})
const conflicts = Metric.gauge("hostless_cluster_conflicts", {
  description: "Other clusters of the same name that this one cannot merge with."
})
const suspicions = counter("hostless_suspicions_total", "Times that a peer was suspected after missing heartbeats.")
const reigns = counter("hostless_reigns_total", "Host changes, by cause.")
const losses = counter("hostless_losses_total", "Times that play was rolled back here when a network split healed.")
const failoverSeconds = Metric.histogram(
  "hostless_interregnum_seconds",
  MetricBoundaries.fromIterable([0.01, 0.02, 0.03, 0.05, 0.1, 0.2, 0.3, 0.5, 1, 2, 5]),
  "Failover time: how long there was no host."
)

/** The maximum number of events waiting to be reported. Beyond it, the oldest are dropped. */
const notesMax = 1_024
/** Events are reported after this delay, by which time a failover has finished. */
const reportAfter = "100 millis"

/** How often gauges are read. */
const lookEvery = "1 second"

/** Traces a failover: one span for the election, then one for the sync until play resumes. */
class Takeover {
  private whole: Tracer.Span | null = null
  private part: Tracer.Span | null = null

  constructor(private readonly begin: (name: string, parent: Tracer.Span | null, nowNs: bigint) => Tracer.Span) {}

  stood({ reign, role }: Standing, nowNs: bigint): void {
    if (role === "electing") {
      if (reign === null || this.whole !== null) return
      this.whole = this.begin("hostless.takeover", null, nowNs)
      this.part = this.begin("hostless.election", this.whole, nowNs)
    } else if (this.whole !== null && this.part?.name === "hostless.election") {
      this.part.end(nowNs, Exit.void)
      this.part = this.begin("hostless.sync", this.whole, nowNs)
    }
  }

  /** Call when play resumes. */
  over(nowNs: bigint): void {
    this.part?.end(nowNs, Exit.void)
    this.whole?.end(nowNs, Exit.void)
    this.whole = this.part = null
  }
}

/** Creates the host's regular check of its rooms. */
const makeAudit = Effect.gen(function*() {
  const game = yield* CurrentGame
  const election = yield* Election
  const replica = yield* Replica
  const audit = StateAudit.make(game, game.ordering === "tick")
  const rooms = select(replica, (state) => state)
  return Effect.suspend(() => election.now().role === "host" ? Effect.flatMap(rooms, audit) : Effect.void)
})

/** Creates the regular update of the node's gauges. */
const makeGauges = Effect.gen(function*() {
  const detector = yield* FailureDetector
  const election = yield* Election
  const queues = yield* MessageQueues
  const server = yield* GameServer
  const tags = yield* NodeLabels.ofMetrics
  return Effect.gen(function*() {
    links.unsafeUpdate((yield* detector.health).size, tags)
    hosting.unsafeUpdate(election.now().role === "host" ? 1 : 0, tags)
    conflicts.unsafeUpdate(election.servers?.conflicts().length ?? 0, tags)
    for (const [conversation, depth] of Object.entries(yield* queues.depths)) {
      waiting.unsafeUpdate(depth, [...tags, MetricLabel.make("conversation", conversation)])
    }
    lag.unsafeUpdate(Math.max(0, ...(yield* server.lag(mainRoom)).values()), tags)
  })
})

export const layer = Layer.scopedDiscard(Effect.gen(function*() {
  const detector = yield* FailureDetector
  const election = yield* Election
  const replica = yield* Replica
  const { nameOf } = yield* NoHostReason.make
  const tracer = yield* Effect.tracer
  const clock = yield* Clock.clockWith(Effect.succeed)
  const tags = yield* NodeLabels.ofMetrics
  const tagged = (key: string, value: string) => [...tags, MetricLabel.make(key, value)]
  const log = (message: string, more: Readonly<Record<string, unknown>> = {}) =>
    Effect.annotateLogs(Effect.logInfo(message), more)

  const takeover = new Takeover((part, parent, nowNs) => {
    const span = tracer.span(
      part,
      parent === null ? Option.none() : Option.some(parent),
      Context.empty(),
      [],
      nowNs,
      "internal"
    )
    for (const { key, value } of tags) span.attribute(key, value)
    return span
  })

  let known: ReignRef | null = null
  const onStanding = (standing: Standing, nowNs: bigint): Effect.Effect<void> => {
    takeover.stood(standing, nowNs)
    const { cause, reign, role } = standing
    if (role === "electing" || reign === null || equals(reign, known)) return Effect.void
    known = reign
    reigns.unsafeUpdate(1, tagged("cause", cause))
    return log("host changed", { host: nameOf(reign.host), epoch: reign.epoch, cause })
  }

  const heard = (change: HealthChange): Effect.Effect<void> => {
    switch (change._tag) {
      case "up":
        return log("peer connected", { peer: change.peer.name, address: change.peer.address })
      case "down":
        return log("peer disconnected", { peer: nameOf(change.peerId), reason: change.reason })
      case "suspected":
        suspicions.unsafeUpdate(1, tags)
        return log("peer suspected", { peer: nameOf(change.peerId), silentMs: Math.round(change.silentMs) })
      case "recovered":
        return log("peer recovered", { peer: nameOf(change.peerId) })
      case "leaving":
        return log("peer leaving", { peer: nameOf(change.peerId) })
      case "reported":
      case "stalled":
        return Effect.void
    }
  }

  const onNotice = (notice: Notice, nowNs: bigint): Effect.Effect<void> => {
    switch (notice._tag) {
      case "host-changed": {
        const { failoverMs, nothingLost } = notice.change
        takeover.over(nowNs)
        if (failoverMs === null) return Effect.void
        failoverSeconds.unsafeUpdate(failoverMs / 1_000, tags)
        return log("play resumed", { failoverMs: Math.round(failoverMs), nothingLost })
      }
      case "lost":
        losses.unsafeUpdate(1, tags)
        return log("play rolled back", { room: notice.room, ticks: notice.lost.ticks })
      case "ended":
        return Effect.void
    }
  }

  // Observers run inline and would delay the election, so they only queue events, which are reported later.
  const notes = yield* Mailbox.make<Effect.Effect<void>>({ capacity: notesMax, strategy: "sliding" })
  const report = (happened: Iterable<Effect.Effect<void>>) =>
    Effect.forEach(happened, (note) => note, { discard: true })
  yield* Effect.addFinalizer(() => Effect.flatMap(notes.clear, report))
  yield* supervised(
    "event logger",
    Effect.forever(
      Effect.flatMap(notes.takeAll, ([happened]) => Effect.ensuring(Effect.sleep(reportAfter), report(happened)))
    )
  )
  const note = (toReport: (nowNs: bigint) => Effect.Effect<void>): void => {
    const nowNs = clock.unsafeCurrentTimeNanos()
    notes.unsafeOffer(Effect.suspend(() => toReport(nowNs)))
  }
  yield* detector.watch(inline((change) => note(() => heard(change))))
  yield* election.watch(inline((standing) => note((nowNs) => onStanding(standing, nowNs))))
  yield* background(
    "replica notice logger",
    Stream.runForEach(replica.notices, (notice) => Effect.sync(() => note((nowNs) => onNotice(notice, nowNs))))
  )
  yield* supervised(
    "gauge updates",
    Effect.repeat(Effect.zipRight(yield* makeGauges, yield* makeAudit), Schedule.spaced(lookEvery))
  )
}))
