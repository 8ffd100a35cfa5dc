/** The engine with the bully election. It has its own module, so that a tab's Worker can do without Raft. */
import { Layer } from "effect"
import { labelled } from "../../services/NodeLabels.ts"
import * as GameClientLocal from "../clients/GameClientLocal.ts"
import * as ElectionBully from "../election/ElectionBully.ts"
import * as GameServerSequencing from "../ticking/GameServerSequencing.ts"
import * as ReplicaFolding from "../ticking/ReplicaFolding.ts"
import { aroundPlaced, health } from "./EngineParts.ts"
import * as NodeStatusLive from "./NodeStatusLive.ts"

/** The services that order and replicate rooms, with either kind of election. */
export const game = NodeStatusLive.layer.pipe(
  Layer.provideMerge(GameClientLocal.layer),
  Layer.provideMerge(GameServerSequencing.layer),
  Layer.provideMerge(ReplicaFolding.layer)
)

export const abrupt = game.pipe(Layer.provideMerge(ElectionBully.layer), Layer.provideMerge(health))

/**
 * An engine that elects its host with the bully algorithm. Most programs use `LanNode`, which includes it.
 *
 * @example
 * ```ts
 * const node = Engine.layer.pipe(
 *   Layer.provideMerge(NodeTransport.layer({ address: "0.0.0.0" })),
 *   Layer.provideMerge(Layer.mergeAll(NodeIdentityFresh.layer({ name: "Ada" }), CurrentGame.layer(MyGame), ClusterConfig.layer({})))
 * )
 * ```
 */
export const layer = labelled(Layer.provideMerge(aroundPlaced, abrupt))
