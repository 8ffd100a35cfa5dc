// The marked block is from README.md. The rest is what that page leaves to the reader.
import { transport } from "./broker-transport.js"

// begin block
import { Layer } from "effect"
import { Gather } from "hostless/games"
import { Engine, MessageQueuesBounded, NodeIdentityFresh, PeerLinksTcp } from "hostless/layers"
import { ClusterConfig, CurrentGame } from "hostless/services"

const Node = Engine.layer.pipe(
  Layer.provideMerge(transport), // PeerLinksTcp, Discovery and beats, or the virtual LAN
  Layer.provideMerge(NodeIdentityFresh.layer({ name: "Ada" })),
  Layer.provideMerge(ClusterConfig.layer({ cluster: "class 7b" })),
  Layer.provideMerge(CurrentGame.layer(Gather))
)
// end block

export { Node }
