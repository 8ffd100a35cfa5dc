/** Options and helpers for the address where a node accepts links, including readable errors when binding fails. */
import { Effect, Encoding, type Layer, type Scope } from "effect"
import type { AddressInfo, Server } from "node:net"
import type { Format } from "../../../protocol/Frame.ts"
import type { Discovery, DiscoveryService, Place } from "../../../services/Discovery.ts"
import type { MessageQueues } from "../../../services/MessageQueues.ts"
import type { BeatChannel } from "../../../services/network/BeatChannel.ts"
import type { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import type { Application } from "../../../services/node/Application.ts"
import type { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { LinkError, type PeerLinks } from "../../../services/PeerLinks.ts"
import { everywhere, ownAddresses } from "../sockets/Networks.ts"

/** Options shared by TCP and UDP links. */
export interface LinkOptions {
  /** The local IPv4 address to listen on and dial from, or `0.0.0.0` for all of them. */
  readonly address: string
  /**
   * The port to listen on, or 0 for any free port. If omitted, the protocol's port in `usualPorts` is used, or any free
   * port if that one is taken.
   */
  readonly port?: number | undefined
  /**
   * The format in which this node writes frames. It reads both formats.
   * @default "msgpack"
   */
  readonly format?: Format | undefined
}

/** The services that a links layer requires. */
export type LinkNeeds = NodeIdentity | ClusterConfig | Application | BeatChannel | MessageQueues | Discovery
export type LinksLayer = Layer.Layer<PeerLinks, LinkError, LinkNeeds>

/** Returns a random 128-bit value in hex. */
export const nonce = (): string => Encoding.encodeHex(crypto.getRandomValues(new Uint8Array(16)))

/** Announces the address to other nodes until the scope closes. */
export const announce = (discovery: DiscoveryService, place: Place): Effect.Effect<void, LinkError, Scope.Scope> =>
  Effect.mapError(discovery.announce(place), ({ detail, reason }) => new LinkError({ reason, detail }))

/**
 * Starts a server and returns the port it listens on. `0.0.0.0` includes IPv6 if the machine supports it. `backlog`
 * limits the connections waiting to be accepted.
 */
export const listen = (
  server: Server,
  host: string,
  port: number,
  backlog?: number
): Effect.Effect<number, NodeJS.ErrnoException> =>
  Effect.async((resume) => {
    const onError = (error: NodeJS.ErrnoException): void => {
      server.off("listening", onListening)
      resume(Effect.fail(error))
    }
    const onListening = (): void => {
      server.off("error", onError)
      resume(Effect.succeed((server.address() as AddressInfo).port))
    }
    server.once("error", onError)
    server.listen({ host: host === everywhere ? undefined : host, port, exclusive: true, backlog }, onListening)
  })

/** Turns a socket bind error into a `LinkError` that says what to do. */
export const linkError = (
  protocol: string,
  { address, port }: { readonly address: string; readonly port?: number | undefined },
  error: NodeJS.ErrnoException
): LinkError => {
  const because = (reason: LinkError["reason"], detail: string) => new LinkError({ reason, detail })
  const place = `${protocol} port ${port}${address === everywhere ? "" : ` of ${address}`}`
  switch (error.code) {
    case "EADDRINUSE":
      return because("port", `${place} is taken by another program. Choose another port.`)
    case "EACCES":
      return because("port", `Permission denied for ${place}. Choose a port above 1023.`)
    case "EADDRNOTAVAIL":
      return because(
        "address",
        `${address} is not an address of this machine, which has ${ownAddresses().join(", ")}. Choose one of them.`
      )
    default:
      return because("network", `Cannot listen for links on ${address}: ${error.message}`)
  }
}
