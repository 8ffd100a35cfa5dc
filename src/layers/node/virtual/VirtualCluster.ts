/**
 * Runners and gateways on a virtual LAN, for tests and simulations. They run the real code, except for sockets and
 * pages.
 */
import { Effect, Layer } from "effect"
import type { AnyGame } from "../../../games/Game.ts"
import { usualPorts } from "../../../protocol/Ports.ts"
import type { ClusterStorage } from "../../../services/cluster/ClusterStorage.ts"
import { ClusterConfig, type ClusterSettings } from "../../../services/node/ClusterConfig.ts"
import * as BeatChannelNone from "../../network/health/BeatChannelNone.ts"
import * as NodeIdentityFixed from "../../network/identity/NodeIdentityFixed.ts"
import * as GatewayEngine from "../../server/gateway/GatewayEngine.ts"
import { End, OwnLink } from "../../server/placement/OwnLink.ts"
import * as RunnerEngine from "../../server/RunnerEngine.ts"
import * as SharedLayers from "../../server/SharedLayers.ts"
import type { VirtualLan } from "./VirtualLan.ts"

export interface Options extends NodeIdentityFixed.Options {
  readonly game: AnyGame
  readonly settings?: Partial<ClusterSettings> | undefined
}

const selfOf = (options: Options) =>
  Layer.mergeAll(
    SharedLayers.below(options.game),
    NodeIdentityFixed.layer(options),
    ClusterConfig.layer(options.settings)
  )

const baseLayerOf = (lan: VirtualLan, options: Options) =>
  SharedLayers.above.pipe(
    Layer.provideMerge(lan.links),
    Layer.provide([lan.discovery, BeatChannelNone.layer]),
    Layer.provideMerge(selfOf(options))
  )

/** A cluster storage layer, which may use the runner's game and settings. */
export type Storage = Layer.Layer<
  ClusterStorage,
  unknown,
  Layer.Layer.Success<ReturnType<typeof baseLayerOf>>
>

export const runnerLayer = (lan: VirtualLan, storage: Storage, options: Options & RunnerEngine.Options) =>
  SharedLayers.apart(
    RunnerEngine.layer(options).pipe(Layer.provideMerge(storage), Layer.provideMerge(baseLayerOf(lan, options)))
  )

export const gatewayLayer = (lan: VirtualLan, options: Options) =>
  SharedLayers.apart(Layer.provideMerge(GatewayEngine.layer, baseLayerOf(lan, options)))

/** A runner and its gateway in one process without other links. It provides the gateway's services. */
export const loneServerLayer = (
  storage: Layer.Layer<ClusterStorage>,
  options: Options & RunnerEngine.Options & { readonly gatewayId: string }
) =>
  Layer.unwrapEffect(Effect.sync(() => {
    const [runnerEnd, gatewayEnd] = End.pair(true)
    const baseOf = (end: End, peerId: string) =>
      SharedLayers.alone({ address: "127.0.0.1", port: usualPorts.linksTcp }).pipe(
        Layer.provideMerge(selfOf({ ...options, peerId })),
        Layer.provideMerge(Layer.succeed(OwnLink, end))
      )
    const runner = Layer.provide(Layer.provide(RunnerEngine.layer(options), storage), baseOf(runnerEnd, options.peerId))
    return Layer.provide(
      SharedLayers.apart(Layer.provideMerge(GatewayEngine.layer, baseOf(gatewayEnd, options.gatewayId))),
      SharedLayers.apart(runner)
    )
  }))
