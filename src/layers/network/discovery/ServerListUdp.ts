/**
 * Finds servers for a thin client, by UDP broadcast and from a list of addresses. It sends requests and receives the
 * answers on its own socket, bound to a free port.
 */
import { Effect, Layer, Stream } from "effect"
import type { PlayerKey } from "../../../protocol/Invitation.ts"
import { usualPorts } from "../../../protocol/Ports.ts"
import { ServerList, ServerListError } from "../../../services/network/ServerList.ts"
import { background } from "../../../services/node/Supervisor.ts"
import * as Networks from "../sockets/Networks.ts"
import { freshMac } from "../udp/DatagramsDgram.ts"
import * as UdpSocket from "../udp/UdpSocket.ts"
import * as ServerListCore from "./ServerListCore.ts"
import * as StaticPlaces from "./StaticPlaces.ts"

export interface Options {
  /** The local IPv4 address on whose network to search, or `0.0.0.0` for every network. */
  readonly address: string
  readonly cluster: string
  /** The player key of a private cluster, whose servers answer no other search. */
  readonly playerKey?: PlayerKey | undefined
  /**
   * The servers' discovery port.
   * @default usualPorts.discovery
   */
  readonly port?: number | undefined
  /**
   * Servers that broadcast does not reach, each as `HOST:PORT` (the client port) or `HOST`.
   * @default []
   */
  readonly servers?: ReadonlyArray<string> | undefined
}

const make = Effect.fnUntraced(
  function*({ address, cluster, playerKey, port = usualPorts.discovery, servers = [] }: Options) {
    const given = yield* Effect.mapError(
      StaticPlaces.stream(servers, { everyMs: ServerListCore.everyMs, usualPort: usualPorts.clients }),
      ({ detail }) => new ServerListError({ detail })
    )
    const socket = yield* UdpSocket.open({ address, port: 0, broadcast: true }).pipe(
      Effect.mapError((error) =>
        new ServerListError({ detail: `Cannot send from ${address}: ${error.message}. Choose another address.` })
      )
    )
    const { given: learn, receive, service } = yield* ServerListCore.make(cluster, freshMac(), (question) => {
      for (const network of Networks.networksOf(address)) {
        socket.send(question, port, Networks.broadcastOf(network), () => {})
      }
    }, playerKey)
    socket.on(
      "message",
      (datagram, { address, port }) =>
        receive(
          datagram,
          { address, place: `${address}:${port}` },
          (question) => socket.send(question, port, address, () => {})
        )
    )
    yield* background("static server list", Stream.runForEach(given, (place) => Effect.sync(() => learn(place))))
    return service
  }
)

/** Provides `ServerList`. Fails with `ServerListError` if a server address is malformed or the socket cannot be bound. */
export const layer = (options: Options): Layer.Layer<ServerList, ServerListError> =>
  Layer.scoped(ServerList, make(options))
