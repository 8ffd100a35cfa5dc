/** What operators see: per-node metrics and log lines, and a host change as a single trace. */
import { Context, Effect, Exit, Layer, Logger, LogLevel, Metric, MetricState, Option, Scope, Tracer } from "effect"
import type { Mutable } from "effect/Types"
import { assert, describe, it } from "vitest"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import * as MessageQueuesBounded from "../../../../src/layers/network/queues/MessageQueuesBounded.ts"
import * as VirtualLan from "../../../../src/layers/node/virtual/VirtualLan.ts"
import { peerIdOf } from "../../../../src/layers/node/virtual/VirtualNode.ts"
import * as Engine from "../../../../src/layers/peer/engine/Engine.ts"
import { mainRoom } from "../../../../src/protocol/Ids.ts"
import { CurrentGame } from "../../../../src/services/host/CurrentGame.ts"
import { Replica } from "../../../../src/services/host/Replica.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import { labelled } from "../../../../src/services/node/NodeLabels.ts"
import { Supervisor } from "../../../../src/services/node/Supervisor.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { tallyOf } from "../../node/mesh/tally.ts"

/** The program's own layers, on an in-memory LAN. */
const nodeOn = (lan: VirtualLan.VirtualLan, rank: number, name: string) =>
  Engine.layer.pipe(
    Layer.provideMerge(labelled(lan.links)),
    Layer.provideMerge(lan.discovery),
    Layer.provideMerge(lan.heartbeats),
    Layer.provideMerge(MessageQueuesBounded.layer),
    Layer.provideMerge(NodeIdentityFixed.layer({ peerId: peerIdOf(rank), name })),
    Layer.provideMerge(ClusterConfig.layer({ cluster: "seen" })),
    Layer.provideMerge(CurrentGame.layer(tallyOf())),
    Layer.provideMerge(Layer.fresh(Supervisor.layer))
  )

describe("an operator", () => {
  it("sees separate links, hosts and queues for two nodes in one process, and a failover as one trace", () => {
    const lines: Array<string> = []
    const spans: Array<Tracer.Span> = []
    const logger = Logger.make<unknown, void>(({ annotations, message }) => {
      const note = (name: string) => [...annotations].find(([key]) => key === name)?.[1]
      lines.push(`${note("node")}: ${[message, note("peer") ?? note("host") ?? []].flat().join(" ")}`)
    })
    const tracer = Tracer.make({
      span: (name, parent, context, links, startTime, kind) => {
        const attributes = new Map<string, unknown>()
        const spanId = `${spans.length}`
        const span = {
          _tag: "Span",
          name,
          spanId,
          traceId: Option.match(parent, { onNone: () => spanId, onSome: ({ traceId }) => traceId }),
          parent,
          context,
          links,
          kind,
          attributes,
          sampled: true,
          status: { _tag: "Started", startTime },
          end: (endTime: bigint, exit: Exit.Exit<unknown, unknown>) => {
            span.status = { _tag: "Ended", startTime, endTime, exit }
          },
          attribute: (key: string, value: unknown) => void attributes.set(key, value),
          event: () => {},
          addLinks: () => {}
        } as Mutable<Tracer.Span>
        spans.push(span)
        return span
      },
      context: (f) => f()
    })
    const program = Effect.gen(function*() {
      const lan = yield* VirtualLan.make()
      const start = (rank: number, name: string) =>
        Effect.gen(function*() {
          const scope = yield* Scope.make()
          return { scope, context: yield* Layer.buildWithScope(nodeOn(lan, rank, name), scope) }
        })
      const ada = yield* start(2, "Ada")
      const bo = yield* start(1, "Bo")
      yield* Effect.sleep(4_000)
      yield* Scope.close(ada.scope, Exit.void)
      yield* Effect.sleep(3_000)
      const { clock } = (yield* Context.get(bo.context, Replica).state(mainRoom))!
      assert.isAbove(clock, 120, "it was handed over, and plays on")
      const seen = new Map(
        (yield* Metric.snapshot).map(({ metricKey, metricState }) => [
          [metricKey.name, ...[...metricKey.tags].map(({ value }) => value)].sort().join(" "),
          metricState
        ])
      )
      yield* Scope.close(bo.scope, Exit.void)
      return seen
    })
    const seen = VirtualTime.runSync(
      program.pipe(
        Effect.scoped,
        Effect.withTracer(tracer),
        Effect.provide(Logger.replace(Logger.defaultLogger, logger)),
        Logger.withMinimumLogLevel(LogLevel.Debug)
      ),
      { seed: 1n }
    )
    const gauge = (key: string) => {
      const state = seen.get(key)!
      return MetricState.isGaugeState(state) ? Number(state.value) : null
    }
    assert.strictEqual(gauge("Bo hostless_hosting seen"), 1)
    assert.strictEqual(gauge("Ada hostless_hosting seen"), 0)
    assert.strictEqual(gauge("Bo hostless_links seen"), 0)
    assert.isTrue(seen.has("Bo handover hostless_reigns_total seen"))
    assert.includeMembers(lines, [
      "Bo: peer connected Ada",
      "Bo: host changed Ada",
      "Bo: host changed Bo",
      "Bo: peer disconnected Ada"
    ])
    assert.deepStrictEqual(lines.filter((line) => line.startsWith("undefined:")), [], "each line says whose it is")
    const handover = spans.find(({ name }) => name === "hostless.handover")!
    assert.deepStrictEqual([handover.attributes.get("node"), handover.attributes.get("cluster")], ["Ada", "seen"])
    const takeover = spans.find(({ name }) => name === "hostless.takeover")!
    assert.strictEqual(takeover.status._tag, "Ended")
    const parts = spans.filter((span) => span !== takeover && span.traceId === takeover.traceId)
    assert.deepStrictEqual(parts.map(({ name }) => name), ["hostless.election", "hostless.sync"])
  })
})
