/** The transport between the nodes of a cluster: direct TCP or UDP, or a message broker. */
import { Context, Effect, Layer } from "effect"
import type { Servers } from "../../browser/webrtc/Driver.ts"
import type { Format } from "../../protocol/Frame.ts"
import { usualPorts } from "../../protocol/Ports.ts"
import { Discovery, type DiscoveryError } from "../../services/Discovery.ts"
import type { MessageQueues } from "../../services/MessageQueues.ts"
import type { BeatChannel, BeatError } from "../../services/network/BeatChannel.ts"
import type { BrokerError } from "../../services/network/Broker.ts"
import { labelled } from "../../services/node/NodeLabels.ts"
import type { LinkError, PeerLinks } from "../../services/PeerLinks.ts"
import * as BrokerTransport from "../network/broker/BrokerTransport.ts"
import type { BrokerUrl } from "../network/broker/BrokerUrl.ts"
import * as DiscoveryBroker from "../network/broker/DiscoveryBroker.ts"
import * as PeerLinksBroker from "../network/broker/PeerLinksBroker.ts"
import type * as DiscoveryCore from "../network/discovery/DiscoveryCore.ts"
import * as DiscoveryStatic from "../network/discovery/DiscoveryStatic.ts"
import * as DiscoveryUdp from "../network/discovery/DiscoveryUdp.ts"
import * as BeatChannelNone from "../network/health/BeatChannelNone.ts"
import * as BeatChannelUdp from "../network/health/BeatChannelUdp.ts"
import * as NamedPeers from "../network/links/NamedPeers.ts"
import * as PeerLinksTcp from "../network/links/PeerLinksTcp.ts"
import * as PeerLinksUdp from "../network/links/PeerLinksUdp.ts"
import * as MessageQueuesBounded from "../network/queues/MessageQueuesBounded.ts"
import * as Networks from "../network/sockets/Networks.ts"
import * as WebRtcNode from "../network/webrtc/WebRtcNode.ts"

export type { Needs } from "../network/discovery/DiscoveryCore.ts"

export interface Options {
  /**
   * The local IPv4 address at which other nodes reach this one. Use `127.x.y.z` to play on one machine, or `0.0.0.0`
   * for all addresses, including those that the machine gains later.
   */
  readonly address: string
  /**
   * The UDP port for discovery broadcasts. It must be the same on all nodes.
   * @default 50000
   */
  readonly discoveryPort?: number | undefined
  /**
   * The protocol for links, or the broker that carries them. It must be the same on all nodes.
   * @default "tcp"
   */
  readonly transport?: "tcp" | "udp" | BrokerUrl | undefined
  /**
   * The port for links, or 0 for any free port. Not used with a broker.
   * @default 43234 for TCP and 50010 for UDP, or any free port if that one is taken
   */
  readonly linkPort?: number | undefined
  /**
   * The UDP port for heartbeats when links use TCP.
   * @default any free port
   */
  readonly beatPort?: number | undefined
  /**
   * The link addresses of nodes that broadcast does not reach, each as `HOST:PORT` or `HOST`. With a broker or `relayOnly`,
   * nodes have no such address, and these are the names of the servers that found a cluster with a majority.
   * @default []
   */
  readonly peers?: ReadonlyArray<string> | undefined
  /**
   * The format in which this node writes frames.
   * @default "msgpack"
   */
  readonly format?: Format | undefined
  /**
   * Also links over WebRTC, to the browser tabs and nodes that meet at these relays. It needs an invitation and the
   * package `node-datachannel`. With `relayOnly`, WebRTC is the only transport.
   * @example { relays: ["wss://relay.example"], iceServers: [{ urls: "stun:stun.example:3478" }] }
   */
  readonly webrtc?: Servers | undefined
}

type Transport = Layer.Layer<
  PeerLinks | Discovery | BeatChannel | MessageQueues,
  LinkError | DiscoveryError | BeatError | BrokerError,
  DiscoveryCore.Needs
>

/** Also announces the node by UDP broadcast, because thin clients search that way and know nothing of the broker. */
const withClients = ({ address, discoveryPort }: Options) =>
  Layer.scoped(
    Discovery,
    Effect.gen(function*() {
      const service = yield* Discovery
      const local = yield* Layer.build(Layer.fresh(DiscoveryUdp.layer({ address, port: discoveryPort })))
      const { announce } = Context.get(local, Discovery)
      return { ...service, announce: (place) => Effect.zipRight(announce(place), service.announce(place)) }
    })
  )

const throughBroker = (options: Options, url: BrokerUrl, servesClients: boolean): Transport => {
  const { format } = options
  // Nothing connects to this address. It is shown to users, and keeps nodes on loopback apart from the others.
  const [address] = Networks.addressesOf(options.address)
  const found = DiscoveryBroker.layer({ address })
  return PeerLinksBroker.layer({ address, format }).pipe(
    Layer.provideMerge(servesClients ? Layer.provide(withClients(options), found) : found),
    Layer.provideMerge(BeatChannelNone.layer),
    Layer.provideMerge(BrokerTransport.layer(url)),
    Layer.provideMerge(MessageQueuesBounded.layer)
  )
}

/**
 * Provides a node's links, discovery and heartbeat channel. Each error's `detail` says what to do. With
 * `servesClients`, the node answers thin clients' UDP broadcasts whatever the transport.
 *
 * @example
 * ```ts
 * const transport = NodeTransport.layer({ address: "0.0.0.0", transport: "udp", peers: ["10.0.1.7"] })
 * ```
 */
export const layer = (options: Options, servesClients = false): Transport => {
  const { peers = [], transport, webrtc } = options
  const links = linksOf(options, servesClients)
  const isNamed = peers.length > 0 && (typeof transport === "object" || webrtc?.relayOnly === true)
  return isNamed ? Layer.provideMerge(NamedPeers.layer(peers), links) : links
}

const linksOf = (options: Options, servesClients: boolean): Transport =>
  labelled(
    options.webrtc === undefined
      ? transportOf(options, servesClients)
      : options.webrtc.relayOnly === true
      ? Layer.provideMerge(
        WebRtcNode.layerAlone(options.webrtc, options.address, options),
        Layer.merge(BeatChannelNone.layer, MessageQueuesBounded.layer)
      )
      : Layer.provide(transportOf(options, servesClients), WebRtcNode.layer(options.webrtc, options.address))
  )

const transportOf = (options: Options, servesClients: boolean): Transport => {
  const { address, beatPort, discoveryPort, format, linkPort, peers = [], transport = "tcp" } = options
  if (typeof transport === "object") return throughBroker(options, transport, servesClients)
  const [links, usualPort] = transport === "udp"
    ? [PeerLinksUdp.layer, usualPorts.linksUdp] as const
    : [PeerLinksTcp.layer, usualPorts.linksTcp] as const
  return links({ address, port: linkPort, format }).pipe(
    Layer.provideMerge(DiscoveryStatic.layerWithUdp({ address, port: discoveryPort, peers, usualPort })),
    // UDP links carry heartbeats on their own newest-wins channel.
    Layer.provideMerge(transport === "udp" ? BeatChannelNone.layer : BeatChannelUdp.layer({ address, port: beatPort })),
    Layer.provideMerge(MessageQueuesBounded.layer)
  )
}
