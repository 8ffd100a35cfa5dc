/** The engine with the bully election and no quorum. It has its own module, so that a tab's Worker can do without Raft. */
import { Layer } from "effect"
import { labelled } from "../../../services/node/NodeLabels.ts"
import * as GameClientLocal from "../../clients/GameClientLocal.ts"
import * as BullyDriver from "../../consensus/election/BullyDriver.ts"
import * as Blocking from "../ticking/Blocking.ts"
import * as GameServerSequencing from "../ticking/GameServerSequencing.ts"
import * as ReplicaFolding from "../ticking/ReplicaFolding.ts"
import { aroundPlaced, health } from "./EngineParts.ts"
import * as NodeStatusLive from "./NodeStatusLive.ts"

/** The services that order and replicate rooms, with either kind of election. */
const game = NodeStatusLive.layer.pipe(
  Layer.provideMerge(Layer.provide(GameClientLocal.layer, Blocking.replica)),
  Layer.provideMerge(GameServerSequencing.layer),
  Layer.provideMerge(ReplicaFolding.layer)
)

const abrupt = game.pipe(Layer.provideMerge(BullyDriver.layer), Layer.provideMerge(health))

export const layer = labelled(Layer.provideMerge(aroundPlaced, abrupt))
