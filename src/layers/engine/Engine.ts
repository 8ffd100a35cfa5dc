/**
 * The core of a node, between its links and its clients: stall and failure detection, election, replica, game server,
 * game client and status. It requires an identity, a game and a transport. If the node is the host when the layer is
 * released, it hands over first.
 */
import { Layer } from "effect"
import type { ElectionStatus } from "../../protocol/Status.ts"
import { labelled } from "../../services/NodeLabels.ts"
import { Rejections } from "../../services/Rejections.ts"
import * as GameClientLocal from "../clients/GameClientLocal.ts"
import * as ElectionBully from "../election/ElectionBully.ts"
import * as ElectionRaft from "../election/ElectionRaft.ts"
import * as RaftGroupLinks from "../group/RaftGroupLinks.ts"
import * as FailureDetectorBeats from "../health/FailureDetectorBeats.ts"
import * as StallsWatch from "../health/StallsWatch.ts"
import * as LinkWays from "../links/LinkWays.ts"
import * as MembersLinks from "../links/MembersLinks.ts"
import * as GameServerSequencing from "../ticking/GameServerSequencing.ts"
import * as ReplicaFolding from "../ticking/ReplicaFolding.ts"
import * as AtEnd from "./AtEnd.ts"
import * as HostPlacement from "./HostPlacement.ts"
import * as NodeStatusLive from "./NodeStatusLive.ts"
import * as Observation from "./Observation.ts"

/** The services that order and replicate rooms, with either kind of election. */
const game = NodeStatusLive.layer.pipe(
  Layer.provideMerge(GameClientLocal.layer),
  Layer.provideMerge(GameServerSequencing.layer),
  Layer.provideMerge(ReplicaFolding.layer)
)

/** Admission of peers and their failure detection, routing of relayed links, and detection of this node's own stalls. */
export const health = LinkWays.layer.pipe(
  Layer.provideMerge(FailureDetectorBeats.layer),
  Layer.provideMerge(StallsWatch.layer),
  Layer.provideMerge(MembersLinks.layer),
  Layer.provideMerge(Rejections.layer)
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

/** Adds metrics, logs and the handover on release to an `abrupt` engine. */
export const around = Layer.provideMerge(AtEnd.layer, Observation.layer)

const aroundPlaced = Layer.provideMerge(HostPlacement.layer, around)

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
