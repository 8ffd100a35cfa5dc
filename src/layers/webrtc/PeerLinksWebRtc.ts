/** Peer links over WebRTC data channels. */
import { Effect, type Layer } from "effect"
import { lengthBytes } from "../../protocol/Frame.ts"
import { Meeting } from "../../services/Meeting.ts"
import type { LinkError, PeerLinks } from "../../services/PeerLinks.ts"
import type { Progress, RtcDriver } from "../../webrtc/Driver.ts"
import type { LinkEnd, Wire } from "../links/Link.ts"
import * as PeerLinksOver from "../links/PeerLinksOver.ts"
import * as Endpoints from "./Endpoints.ts"
import { negotiateMs } from "./RtcConnection.ts"
import * as RtcEndpoint from "./RtcEndpoint.ts"
import type { RtcStream } from "./RtcStream.ts"

export interface Options extends Pick<PeerLinksOver.Options, "format"> {
  readonly driver: RtcDriver
  /** Called whenever the search for peers advances. */
  readonly onProgress?: ((progress: Progress) => void) | undefined
}

/**
 * Heartbeats use the unordered channel, where a lost packet delays nothing else. While the stream is full, all other
 * frames stay in the outbox, whose limit therefore bounds the memory used per peer.
 */
const wireOf = (stream: RtcStream, end: LinkEnd): Wire => {
  const flush = (): void => {
    for (const frame of end.outbox.takeHints()) if (!stream.post(frame.subarray(lengthBytes))) stream.write([frame])
    if (!stream.isFull) stream.write(end.outbox.takeAll())
  }
  stream.handler = {
    receive: (chunk) => end.receive(chunk),
    hint: (body) => end.receiveHint(body),
    drained: flush,
    ended: (reason, detail) => end.ended(reason, detail)
  }
  return {
    remote: "WebRTC",
    ends: null,
    wake: flush,
    end: () => {
      flush()
      stream.write(end.outbox.takeAll())
      stream.end()
    },
    destroy: () => stream.destroy()
  }
}

export const transport = Effect.fnUntraced(function*({ driver, onProgress }: Options) {
  const { dial, listen } = yield* RtcEndpoint.make(driver, onProgress)
  const made: PeerLinksOver.Transport<RtcStream> = {
    place: Endpoints.placeOf((yield* Meeting).endpoint),
    negotiateMs,
    listen,
    connect: (place, connected, failed) => dial(Endpoints.of(place), connected, failed),
    wire: wireOf
  }
  return made
})

/** Provides `PeerLinks` over WebRTC. Use it with `DiscoveryMeeting` and `BeatChannelNone`. */
export const layer = (options: Options): Layer.Layer<PeerLinks, LinkError, Meeting | PeerLinksOver.LinkNeeds> =>
  PeerLinksOver.layer(transport(options), options)
