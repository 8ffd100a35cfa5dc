/** Adds WebRTC to the links of a Node process, so that it can share a mesh with browser tabs. */
import { Context, Effect, Layer } from "effect"
import { reportOf } from "../../core/diagnosis/Network.ts"
import { Discovery } from "../../services/Discovery.ts"
import { Meeting } from "../../services/Meeting.ts"
import { LinkError, PeerLinks } from "../../services/PeerLinks.ts"
import { SharedPage } from "../../services/SharedPage.ts"
import { allOf, type MeetingDriver, type Servers } from "../../webrtc/Driver.ts"
import * as IceServers from "../../webrtc/IceServers.ts"
import { probeServers } from "../../webrtc/Probe.ts"
import * as RelayOnly from "../../webrtc/RelayOnly.ts"
import { credentialsUrl, isIceUrl, relayUrl } from "../../webrtc/ServerUrls.ts"
import type { LinkNeeds } from "../links/LinkPlace.ts"
import * as Transport from "../links/Transport.ts"
import * as Networks from "../sockets/Networks.ts"
import * as DiscoveryMeeting from "./DiscoveryMeeting.ts"
import * as MeetingOver from "./MeetingOver.ts"
import * as NodeProbe from "./NodeProbe.ts"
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

/** Why one of the URLs is invalid, or null. */
export const problemOf = ({ iceServers = [], relays, turnCredentials }: Servers): string | null => {
  if (relays.some((text) => relayUrl(text) === null)) {
    return "A relay's URL is invalid. Write wss://HOST or ws://HOST:PORT, without a password."
  }
  if (!iceServers.flatMap(({ urls }) => urls).every(isIceUrl)) {
    return "An ICE server's URL is invalid. Write stun:HOST:PORT or turn:HOST:PORT."
  }
  return turnCredentials !== undefined && credentialsUrl(turnCredentials) === null
    ? "The URL for TURN credentials is invalid. Write https://HOST/PATH, without a password."
    : null
}

const network = Effect.fnUntraced(function*(servers: Servers, address: string) {
  const detail = servers.relays.length === 0
    ? "WebRTC needs at least one relay, through which the nodes find each other."
    : problemOf(servers)
  if (detail !== null) return yield* new LinkError({ reason: "network", detail })
  const ice = IceServers.make(servers, undefined, yield* NodeRtc.drivers(address))
  const driver = servers.relayOnly === true ? RelayOnly.confined(ice.rtc) : ice.rtc
  const relays = yield* nostr(servers.relays.map((text) => relayUrl(text)!))
  const meeting = yield* MeetingOver.make(allOf([ice.meeting, relays]))
  yield* Networks.watch(address, () => meeting.check?.())
  const gatherer = yield* NodeProbe.gatherer(address)
  const probe = Effect.map(Effect.promise(() => probeServers(gatherer, servers)), reportOf)
  const parts = Effect.all({
    discovery: DiscoveryMeeting.make,
    transport: PeerLinksWebRtc.transport({ driver, probe })
  })
  return yield* Effect.provideService(parts, Meeting, meeting)
})

/** Provide this to a links layer. `address` is the local address to use, or `0.0.0.0` for all of them. */
export const layer = (servers: Servers, address: string): Layer.Layer<Transport.SecondTransport> =>
  Layer.succeed(Transport.SecondTransport, network(servers, address))

/** Links over WebRTC alone. The node announces neither itself on the LAN, nor its page to its peers. */
export const layerAlone = (
  servers: Servers,
  address: string,
  options: Pick<Transport.Options, "format">
): Layer.Layer<PeerLinks | Discovery, LinkError, Exclude<LinkNeeds, Discovery>> =>
  Layer.scopedContext(Effect.gen(function*() {
    const { discovery, transport } = yield* network(servers, address)
    const mesh = yield* Transport.make(transport, options).pipe(
      Effect.provideService(Discovery, discovery),
      Effect.provideService(SharedPage, null)
    )
    return Context.add(Context.make(PeerLinks, mesh.service()), Discovery, discovery)
  }))
