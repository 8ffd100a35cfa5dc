/** A code block from docs/layers.md, with the declarations needed to type-check it. */
import { Layer } from "effect"
import { BeatChannelNone, DiscoveryBroker, MessageQueuesBounded, PeerLinksBroker } from "hostless/layers"
import * as RedisBroker from "./RedisBroker.ts"

const transport = PeerLinksBroker.layer({ address: "192.168.1.20" }).pipe(
  Layer.provideMerge(DiscoveryBroker.layer({ address: "192.168.1.20" })),
  Layer.provideMerge(BeatChannelNone.layer),
  Layer.provideMerge(RedisBroker.layer("192.168.1.5:6379")),
  Layer.provideMerge(MessageQueuesBounded.layer)
)

export { transport }
