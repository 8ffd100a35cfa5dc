/** Adds WebRTC to the links of a Node process, so that it can share a mesh with browser tabs. */
import { Effect, Layer } from "effect"
import { Meeting } from "../../services/Meeting.ts"
import { LinkError } from "../../services/PeerLinks.ts"
import type { MeetingDriver, Servers } from "../../webrtc/Driver.ts"
import { isIceUrl, relayUrl } from "../../webrtc/ServerUrls.ts"
import { SecondTransport } from "../links/Transport.ts"
import * as DiscoveryMeeting from "./DiscoveryMeeting.ts"
import * as MeetingOver from "./MeetingOver.ts"
import * as NodeRtc from "./NodeRtc.ts"
import * as PeerLinksWebRtc from "./PeerLinksWebRtc.ts"

/** The maximum size of a message from a relay. */
const relayMessageBytesMax = 128 * 1024

/** A meeting driver for Nostr relays. The libraries are loaded on first use. */
export const nostr = (relays: ReadonlyArray<string>): Effect.Effect<MeetingDriver> =>
  Effect.promise(async () => {
    const [Nostr, { WebSocket }] = await Promise.all([import("../../webrtc/Nostr.ts"), import("ws")])
    class RelaySocket extends WebSocket {
      constructor(url: string) {
        super(url, { maxPayload: relayMessageBytesMax })
        // The Nostr library removes its own listener, and an unhandled error would end the process.
        this.on("error", () => {})
      }
    }
    return Nostr.driver(relays, RelaySocket as unknown as typeof globalThis.WebSocket)
  })

const problemOf = ({ iceServers = [], relays }: Servers): string | null => {
  const relay = relays.find((text) => relayUrl(text) === null)
  const ice = iceServers.flatMap(({ urls }) => urls).find((url) => !isIceUrl(url))
  if (relays.length === 0) return "WebRTC needs at least one relay, through which the nodes find each other."
  if (relay !== undefined) return "A relay's URL is invalid. Write wss://HOST or ws://HOST:PORT, without a password."
  return ice === undefined ? null : "An ICE server's URL is invalid. Write stun:HOST:PORT."
}

/** Provide this to a links layer. `address` is the local address to use, or `0.0.0.0` for all of them. */
export const layer = (servers: Servers, address: string): Layer.Layer<SecondTransport> =>
  Layer.succeed(
    SecondTransport,
    Effect.gen(function*() {
      const detail = problemOf(servers)
      if (detail !== null) return yield* new LinkError({ reason: "network", detail })
      const driver = yield* NodeRtc.driver({ address, iceServers: servers.iceServers })
      const meeting = yield* MeetingOver.make(yield* nostr(servers.relays.map((text) => relayUrl(text)!)))
      const parts = Effect.all({ discovery: DiscoveryMeeting.make, transport: PeerLinksWebRtc.transport({ driver }) })
      return yield* Effect.provideService(parts, Meeting, meeting)
    })
  )
