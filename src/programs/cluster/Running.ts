/** Runs runners and gateways. Imported lazily, because a LAN node does not need the cluster engine. */
import * as Otlp from "@effect/opentelemetry/Otlp"
import { FetchHttpClient } from "@effect/platform"
import { Config, Console, Context, Effect, Layer } from "effect"
import * as ClusterNode from "../../layers/node/ClusterNode.ts"
import * as ProcessMetrics from "../../layers/node/ProcessMetrics.ts"
import { withPort } from "../../layers/sockets/Networks.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"
import { Organs } from "../../services/Organs.ts"
import { PageServer } from "../../services/PageServer.ts"
import * as Commentary from "../Commentary.ts"
import * as NodeProgram from "../NodeProgram.ts"
import * as RunningNodes from "../RunningNodes.ts"
import { version } from "../Version.ts"

/** Exports metrics, spans and logs by OTLP over HTTP, as configured by the standard OpenTelemetry variables. */
const telemetry = (serviceName: string) =>
  Layer.unwrapEffect(
    Effect.gen(function*() {
      const baseUrl = yield* Config.withDefault(Config.string("OTEL_EXPORTER_OTLP_ENDPOINT"), "")
      const metricsExportInterval = yield* Config.withDefault(Config.integer("OTEL_METRIC_EXPORT_INTERVAL"), 10_000)
      return baseUrl === "" ?
        Layer.empty
        : Layer.provide(
          Otlp.layerJson({ baseUrl, metricsExportInterval, resource: { serviceName, serviceVersion: version } }),
          FetchHttpClient.layer
        )
    }).pipe(
      Effect.mapError(() =>
        new NodeProgram.StartError({ detail: "OTEL_METRIC_EXPORT_INTERVAL takes a whole number of milliseconds." })
      )
    )
  )

const around = (role: string) => Effect.provide(Layer.merge(telemetry(`hostless-${role}`), ProcessMetrics.layer))

/** Registers the runner so that `hostless drain` and `hostless status` can find it. */
const registerRunner = Effect.gen(function*() {
  const [{ page }, { peerId }] = yield* Effect.all([PageServer, NodeIdentity])
  yield* RunningNodes.register({ page, peerId, playersPage: "" })
  yield* Console.log(page)
})

export const runner = (options: ClusterNode.RunnerOptions) =>
  NodeProgram.untilInterrupted(
    Effect.zipRight(registerRunner, Console.log(`gateways: --peer ${withPort(options.address, options.linkPort!)}`))
  ).pipe(
    Effect.provide(ClusterNode.runnerLayer(options)),
    around("runner")
  )

export const gateway = (options: ClusterNode.GatewayOptions) =>
  NodeProgram.untilInterrupted(NodeProgram.showPage).pipe(
    Effect.provide(ClusterNode.gatewayLayer(options)),
    around("gateway"),
    RunningNodes.known
  )

/** Runs a runner and a gateway in one process, which stops if either fails. */
export const server = (
  ofRunner: ClusterNode.RunnerOptions,
  ofGateway: Parameters<typeof ClusterNode.serverGatewayLayer>[0],
  setup: Commentary.Setup
) =>
  Effect.flatMap(
    Layer.build(ClusterNode.runnerLayer(ofRunner)),
    (services) =>
      NodeProgram.untilInterrupted(
        NodeProgram.showPage.pipe(
          Effect.zipRight(Commentary.start(setup)),
          Effect.zipRight(Context.get(services, Organs).failure)
        )
      ).pipe(
        Effect.provide(
          ClusterNode.serverGatewayLayer({ ...ofGateway, peers: [withPort(ofRunner.address, ofRunner.linkPort!)] })
        )
      )
  ).pipe(Effect.scoped, around("server"), RunningNodes.known)
