// The marked block is from docs/write-your-own-transport.md. The rest is what that page leaves to the reader.
import { Layer } from "effect"
import { BeatChannelNone, DiscoveryBroker, MessageQueuesBounded, PeerLinksBroker } from "hostless/layers"
import * as RedisBroker from "./RedisBroker.js"

// begin block
const transport = PeerLinksBroker.layer({ address: "192.168.1.20" }).pipe(
  Layer.provideMerge(DiscoveryBroker.layer({ address: "192.168.1.20" })),
  Layer.provideMerge(BeatChannelNone.layer),
  Layer.provideMerge(RedisBroker.layer("192.168.1.5:6379")),
  Layer.provideMerge(MessageQueuesBounded.layer)
)
// end block

export { transport }
