/** Runs runners and gateways. Imported lazily, because a LAN node does not need the cluster engine. */
import { Console, Effect, Layer } from "effect"
import * as ProcessMetrics from "../../layers/hosting/process/ProcessMetrics.ts"
import * as StaticPlaces from "../../layers/network/discovery/StaticPlaces.ts"
import { withPort } from "../../layers/network/sockets/Networks.ts"
import * as ClusterNode from "../../layers/node/ClusterNode.ts"
import * as ShardedServer from "../../layers/node/ShardedServer.ts"
import { PageServer } from "../../services/http/PageServer.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import * as Logging from "../cli/Logging.ts"
import * as Commentary from "../node/Commentary.ts"
import * as Invitations from "../node/Invitations.ts"
import * as NodeProgram from "../node/NodeProgram.ts"
import * as RunningNodes from "../node/RunningNodes.ts"
import * as Telemetry from "./Telemetry.ts"

export { placed } from "../../layers/node/Placement.ts"

/** Where gateways on other machines reach a runner. */
const publicAddressOf = ({ address, advertise = address, linkPort }: ClusterNode.RunnerOptions): string => {
  const { host, port } = StaticPlaces.parse(advertise)!
  return withPort(host, port ?? linkPort!)
}

const around = (role: string) => Effect.provide(Layer.merge(Telemetry.layer(`hostless-${role}`), ProcessMetrics.layer))

/** Registers the runner so that `hostless drain` and `hostless status` can find it. */
const registerRunner = Effect.gen(function*() {
  const { page, sharedPages } = yield* PageServer
  const { peerId } = yield* NodeIdentity
  yield* RunningNodes.register({ page, peerId, playersPage: "", sharedPages })
  yield* Console.log(Logging.mayPrintSecrets() ? page : new URL("/", page).href)
})

export const runner = (options: ClusterNode.RunnerOptions, privacy: Invitations.Chosen) =>
  NodeProgram.untilInterrupted(
    Effect.all([
      registerRunner,
      Console.log(`gateways: --peer ${publicAddressOf(options)}`),
      Invitations.show(privacy, false)
    ], { discard: true })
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
  ShardedServer.run(
    ofRunner,
    ClusterNode.serverGatewayLayer(ofGateway),
    (runnerFailure) =>
      NodeProgram.untilInterrupted(
        Commentary.showPage(setup).pipe(
          Effect.zipRight(Invitations.show(setup.privacy, true)),
          Effect.zipRight(Commentary.start({ ...setup, storageFile: ShardedServer.fileOf(ofRunner) })),
          Effect.zipRight(runnerFailure)
        )
      )
  ).pipe(around("server"), RunningNodes.known)
