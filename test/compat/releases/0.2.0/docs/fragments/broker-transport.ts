/** A block of docs/write-your-own-transport.md, with what it takes for granted, for the compiler to check. */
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
