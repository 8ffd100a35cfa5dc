/**
 * Peer links over UDP. `core/network/udp` builds a reliable stream and a newest-wins channel on datagrams of at most 1,200
 * bytes. A killed peer process is detected by the next datagram sent to it, within about 5 ms.
 */
import { Effect, Layer } from "effect"
import { usualPorts } from "../../../protocol/Ports.ts"
import { AddressLimits } from "../../../services/clients/AddressLimits.ts"
import { type Links, PeerLinks } from "../../../services/PeerLinks.ts"
import * as Networks from "../sockets/Networks.ts"
import * as Warnings from "../sockets/Warnings.ts"
import type { Datagrams } from "../udp/Datagrams.ts"
import * as DatagramsDgram from "../udp/DatagramsDgram.ts"
import type { UdpConnection } from "../udp/UdpConnection.ts"
import * as UdpEndpoint from "../udp/UdpEndpoint.ts"
import { linkError, type LinkOptions, type LinksLayer, nonce } from "./LinkPlace.ts"
import * as Transport from "./Transport.ts"
import * as UdpWire from "./UdpWire.ts"

/** How many connections an address may have in their handshake, in addition to its links. */
const halfOpenMax = 16

/** The parts that differ between real, virtual and broker-based networks. */
export interface Machine {
  readonly datagrams: Datagrams
  /** Returns a unique 128-bit value in hex. */
  readonly nonce: () => string
  /** The minimum interval between keepalive probes on a connection, in milliseconds. Defaults to the endpoint's. */
  readonly probeMsLeast?: number
  /**
   * Whether a datagram's source address is observed by the network, rather than claimed by the sender.
   * @default true
   */
  readonly seesAddresses?: boolean
  /**
   * The protocol name used in error messages.
   * @default "UDP"
   */
  readonly protocol?: string
}

/** Creates a node's links over any datagram network. They close with the scope. */
export const makeOn = Effect.fnUntraced(function*(
  { datagrams, nonce, probeMsLeast, protocol = "UDP", seesAddresses = true }: Machine,
  { address, format = "msgpack", port }: LinkOptions
) {
  const warn = yield* Warnings.make
  const endpoint = yield* UdpEndpoint.make(datagrams, {
    address,
    port,
    defaultPort: usualPorts.linksUdp,
    connected: true,
    perAddressMax: (yield* AddressLimits).links + halfOpenMax,
    flooded: (address) => warn(Warnings.flooded("datagrams", "links"), { address }),
    probeMsLeast
  }).pipe(Effect.mapError((error) => linkError(protocol, { address, port }, error)))
  const transport: Transport.Transport<UdpConnection> = {
    place: endpoint.place,
    listen: (taken) => endpoint.listen(taken),
    connect: (place, connected, failed) => endpoint.dial(place, connected, failed),
    wire: (connection, end) => {
      const wire = UdpWire.make(connection, end)
      return seesAddresses ? wire : { ...wire, ends: null }
    }
  }
  const mesh = yield* Transport.make(transport, { format, nonce })
  const links = mesh.service()
  const service: Links = {
    ...links,
    counters: Effect.map(links.counters, (counters) => ({
      ...counters,
      framesRejected: counters.framesRejected + endpoint.rejectedCount
    }))
  }
  return { mesh, service }
})

const make = Effect.fnUntraced(function*(options: LinkOptions) {
  const { mesh, service } = yield* makeOn({ datagrams: yield* DatagramsDgram.make, nonce }, options)
  yield* Networks.watch(options.address, () => mesh.moved(Networks.own()))
  return service
})

/**
 * Provides `PeerLinks` over UDP. Fails with `LinkError` if the address or port cannot be bound.
 *
 * @example
 * ```ts
 * const links = PeerLinksUdp.layer({ address: "0.0.0.0" }).pipe(
 *   Layer.provideMerge(DiscoveryUdp.layer({ address: "0.0.0.0" }))
 * )
 * ```
 */
export const layer = (options: LinkOptions): LinksLayer => Layer.scoped(PeerLinks, make(options))
