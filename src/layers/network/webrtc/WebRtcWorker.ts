/** The Worker's half of a tab's transport. The other half is `browser/webrtc/PageBridge`. */
import { Layer } from "effect"
import * as Bridge from "../../../browser/webrtc/Bridge.ts"
import type { Discovery } from "../../../services/Discovery.ts"
import type { MessageQueues } from "../../../services/MessageQueues.ts"
import type { BeatChannel } from "../../../services/network/BeatChannel.ts"
import type { Meeting } from "../../../services/network/Meeting.ts"
import { labelled } from "../../../services/node/NodeLabels.ts"
import type { LinkError, PeerLinks } from "../../../services/PeerLinks.ts"
import type { Needs } from "../discovery/DiscoveryCore.ts"
import * as BeatChannelNone from "../health/BeatChannelNone.ts"
import * as MessageQueuesBounded from "../queues/MessageQueuesBounded.ts"
import * as DiscoveryMeeting from "./DiscoveryMeeting.ts"
import * as MeetingOver from "./MeetingOver.ts"
import * as PeerLinksWebRtc from "./PeerLinksWebRtc.ts"

export interface Options extends Pick<PeerLinksWebRtc.Options, "onProgress" | "probe"> {
  /** The port whose other end was given to `PageBridge.serve`. */
  readonly port: MessagePort
}

type TabTransport = Layer.Layer<PeerLinks | Discovery | BeatChannel | MessageQueues | Meeting, LinkError, Needs>

/** Like `layer`, with drivers that run on this thread. */
export const layerOver = ({ meeting, rtc }: Bridge.Drivers, options: Omit<Options, "port">): TabTransport =>
  PeerLinksWebRtc.layer({ ...options, driver: rtc }).pipe(
    Layer.provideMerge(DiscoveryMeeting.layer),
    Layer.provideMerge(Layer.mergeAll(MeetingOver.layer(meeting), BeatChannelNone.layer, MessageQueuesBounded.layer))
  )

/** Provides a tab's links, discovery and heartbeats. Fails with `LinkError` if the cluster is not private. */
export const layer = ({ onProgress, port, probe }: Options): TabTransport =>
  labelled(Layer.suspend(() => layerOver(Bridge.remote(port), { onProgress, probe })))
