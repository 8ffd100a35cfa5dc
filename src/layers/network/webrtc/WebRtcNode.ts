/** Adds WebRTC to the links of a Node process, so that it can share a mesh with browser tabs. */
import { Context, Effect, Layer } from "effect"
import { allOf, type Servers } from "../../../browser/webrtc/Driver.ts"
import { dateAt } from "../../../browser/webrtc/Http.ts"
import * as IceServers from "../../../browser/webrtc/IceServers.ts"
import type { Options } from "../../../browser/webrtc/Nostr.ts"
import { messageBytesMax } from "../../../browser/webrtc/nostr/Messages.ts"
import { probeServers } from "../../../browser/webrtc/Probe.ts"
import * as RelayOnly from "../../../browser/webrtc/RelayOnly.ts"
import { checkRelays, credentialsUrl, redacted } from "../../../browser/webrtc/ServerUrls.ts"
import { reportOf } from "../../../core/diagnosis/Network.ts"
import { Accounts } from "../../../services/clients/Accounts.ts"
import { Discovery } from "../../../services/Discovery.ts"
import { EffectHandler } from "../../../services/host/EffectHandler.ts"
import { SharedPage } from "../../../services/http/SharedPage.ts"
import { Meeting } from "../../../services/network/Meeting.ts"
import { LinkError, PeerLinks } from "../../../services/PeerLinks.ts"
import type { LinkNeeds } from "../links/LinkPlace.ts"
import * as Transport from "../links/Transport.ts"
import * as Networks from "../sockets/Networks.ts"
import * as DiscoveryMeeting from "./DiscoveryMeeting.ts"
import * as DriverClock from "./DriverClock.ts"
import * as MeetingOver from "./MeetingOver.ts"
import * as NodeProbe from "./NodeProbe.ts"
import * as NodeRtc from "./NodeRtc.ts"
import * as PeerLinksWebRtc from "./PeerLinksWebRtc.ts"

const askDate: Options["askDate"] = (url, answer) => void dateAt(url.replace(/^ws/, "http")).then(answer)

/** A meeting driver for Nostr relays. The libraries are loaded on first use. */
export const nostr = Effect.fnUntraced(function*(urls: ReadonlyArray<string>, invalid: ReadonlyArray<string> = []) {
  const [Nostr, { WebSocket }] = yield* Effect.promise(() =>
    Promise.all([import("../../../browser/webrtc/Nostr.ts"), import("ws")])
  )
  class RelaySocket extends WebSocket {
    constructor(url: string) {
      super(url, { maxPayload: messageBytesMax })
    }
  }
  const options = { clock: yield* DriverClock.make, askDate, invalid }
  return Nostr.driver(urls, RelaySocket as unknown as typeof globalThis.WebSocket, options)
})

/** Why the servers cannot be used at all, or null. An invalid entry beside valid ones is only reported. */
export const problemOf = ({ relays, turnCredentials }: Servers): string | null => {
  const { invalid: [invalid], urls } = checkRelays(relays)
  if (invalid !== undefined && urls.length === 0) {
    return `The relay's URL ${redacted(invalid)} is invalid. Write wss://HOST or ws://HOST:PORT, without a password.`
  }
  return turnCredentials !== undefined && credentialsUrl(turnCredentials) === null
    ? "The URL for TURN credentials is invalid. Write https://HOST/PATH, without a password."
    : null
}

const network = Effect.fnUntraced(function*(servers: Servers, address: string) {
  const detail = ((yield* Accounts) ?? (yield* EffectHandler)) !== null
    ? "A node with accounts or an effect handler cannot link to browser tabs, because any tab can host the game."
    : servers.relays.length === 0
    ? "WebRTC needs at least one relay, through which the nodes find each other."
    : problemOf(servers)
  if (detail !== null) return yield* new LinkError({ reason: "network", detail })
  const ice = IceServers.make(servers, undefined, yield* NodeRtc.drivers(address))
  const driver = servers.relayOnly === true ? RelayOnly.confined(ice.rtc) : ice.rtc
  const { invalid, urls } = checkRelays(servers.relays)
  const relays = yield* nostr(urls, invalid)
  const meeting = yield* MeetingOver.make(allOf([ice.meeting, relays]))
  yield* Networks.watch(address, meeting.check)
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
