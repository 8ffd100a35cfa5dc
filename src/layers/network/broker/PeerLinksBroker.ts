/**
 * Peer links through a broker, using the UDP link protocol (`core/network/udp`) with subjects in place of sockets. Lost
 * messages are retransmitted and duplicates dropped. A dead process is detected by the next datagram sent to it,
 * because its subject has no subscriber. During a broker outage, links pause without losing data.
 */
import { Effect, Layer } from "effect"
import type { SlowRules } from "../../../protocol/SlowRules.ts"
import { Broker } from "../../../services/network/Broker.ts"
import { type LinkError, PeerLinks } from "../../../services/PeerLinks.ts"
import { type LinkNeeds, type LinkOptions, nonce } from "../links/LinkPlace.ts"
import * as PeerLinksUdp from "../links/PeerLinksUdp.ts"
import * as BrokerDatagrams from "./BrokerDatagrams.ts"

export interface Options extends Pick<LinkOptions, "format"> {
  /** The address by which other nodes know this one. */
  readonly address: string
  /**
   * A number that distinguishes nodes with the same address, like a port. 0 picks a free one.
   * @default 0
   */
  readonly port?: number | undefined
}

/** Keepalive probes are less frequent than over UDP, because a datagram costs a broker more than it costs a kernel. */
const probeMsLeast = 20

const make = Effect.fnUntraced(function*({ address, format, port = 0 }: Options) {
  const broker = yield* Broker
  const datagrams = yield* BrokerDatagrams.make(broker)
  const machine = { datagrams, nonce, probeMsLeast, protocol: "broker", seesAddresses: false }
  const { service } = yield* PeerLinksUdp.makeOn(machine, { address, port, format })
  const links = service
  const reportSlow = (notice: SlowRules): void => {
    links.reportSlow(notice)
    broker.flush()
  }
  return { ...service, reportSlow }
})

/**
 * Provides `PeerLinks` through the broker. Fails with `LinkError` if the port is taken or the broker refuses the
 * subscription.
 *
 * @example
 * ```ts
 * const links = PeerLinksBroker.layer({ address: "10.0.0.1" }).pipe(
 *   Layer.provideMerge(DiscoveryBroker.layer({ address: "10.0.0.1" })),
 *   Layer.provide(BrokerTransport.layerOf("nats://localhost:4222"))
 * )
 * ```
 */
export const layer = (options: Options): Layer.Layer<PeerLinks, LinkError, Broker | LinkNeeds> =>
  Layer.scoped(PeerLinks, make(options))
