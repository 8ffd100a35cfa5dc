/**
 * Multiplayer games that outlive their host. Each namespace is also a separate entry point: `hostless/games`,
 * `hostless/layers`, `hostless/protocol` and `hostless/services`.
 * @example
 * ```ts
 * import { Effect, Layer } from "effect"
 * import { Games, Layers, Services } from "hostless"
 *
 * // A node that finds its peers on the LAN and takes part in electing a host.
 * const Node = Layers.Engine.layer.pipe(
 *   Layer.provideMerge(Layers.NodeTransport.layer({ address: "0.0.0.0" })),
 *   Layer.provideMerge(Layers.NodeIdentityFresh.layer({ name: "Ada" })),
 *   Layer.provideMerge(Services.ClusterConfig.layer({ cluster: "office" })),
 *   Layer.provideMerge(Services.CurrentGame.layer(Games.Gather))
 * )
 *
 * Effect.runFork(Layer.launch(Node))
 * ```
 */
export * as Games from "./entries/games.ts"
export * as Layers from "./entries/layers.ts"
export * as Protocol from "./protocol/index.ts"
export * as Services from "./services/index.ts"
