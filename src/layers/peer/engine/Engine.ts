/**
 * The core of a node, between its links and its clients: stall and failure detection, election, replica, game server,
 * game client and status. It requires an identity, a game and a transport. If the node is the host when the layer is
 * released, it hands over first.
 */
import { Layer } from "effect"
import type { ElectionStatus } from "../../../protocol/Status.ts"
import { labelled } from "../../../services/node/NodeLabels.ts"
import * as GameClientLocal from "../../clients/GameClientLocal.ts"
import * as ElectionBully from "../../consensus/election/ElectionBully.ts"
import * as ElectionRaft from "../../consensus/election/ElectionRaft.ts"
import * as RaftGroupLinks from "../../consensus/group/RaftGroupLinks.ts"
import * as StorageWait from "../../hosting/faults/StorageWait.ts"
import * as RoomPortHosted from "../port/RoomPortHosted.ts"
import * as SleepingRooms from "../sleeping/SleepingRooms.ts"
import * as Blocking from "../ticking/Blocking.ts"
import * as GameServerSequencing from "../ticking/GameServerSequencing.ts"
import * as ReplicaFolding from "../ticking/ReplicaFolding.ts"
import * as EngineBackend from "./EngineBackend.ts"
import { aroundPlaced, health } from "./EngineParts.ts"
import * as NodeStatusLive from "./NodeStatusLive.ts"
import * as StoredPlay from "./StoredPlay.ts"

export { around, health } from "./EngineParts.ts"

/** `EngineBully.game`, with a backend and sleeping rooms. */
const game = EngineBackend.ticking.pipe(
  Layer.provide(StorageWait.layer),
  Layer.provide(StoredPlay.ticking),
  Layer.provideMerge(NodeStatusLive.layer),
  Layer.provideMerge(Layer.provide(GameClientLocal.layer, Layer.provide(Blocking.replica, SleepingRooms.replica))),
  Layer.provideMerge(GameServerSequencing.hooked),
  Layer.provideMerge(Layer.provide(ReplicaFolding.hooked, SleepingRooms.journal)),
  Layer.provideMerge(SleepingRooms.layer),
  Layer.provideMerge(RoomPortHosted.layer)
)

/** The same engines without the handover on release, so that they stop like a crashed process. */
export const abrupt = {
  bully: game.pipe(Layer.provideMerge(ElectionBully.layer), Layer.provideMerge(health)),
  raft: game.pipe(
    Layer.provideMerge(ElectionRaft.layer),
    Layer.provideMerge(RaftGroupLinks.layer()),
    Layer.provideMerge(health)
  )
}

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
export const layer = labelled(Layer.provideMerge(aroundPlaced, abrupt.bully))

/** An engine whose host is the leader of a Raft group. `ClusterConfig` must have `quorum` enabled. */
export const raftLayer = labelled(Layer.provideMerge(aroundPlaced, abrupt.raft))

/** The election algorithm. It must be the same on all nodes of a cluster. */
export type ElectionBy = ElectionStatus["by"]
