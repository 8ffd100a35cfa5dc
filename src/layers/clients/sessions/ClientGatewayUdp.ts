/**
 * Serves thin clients over UDP, with the same messages as the browser page. Views use the newest-wins channel, and
 * everything else the reliable stream. The port is bound by a separate layer, so that it can be announced to peers
 * before the game starts.
 */
import { Context, Effect, Layer, type Scope } from "effect"
import { sourceOf } from "../../../core/network/admission/Source.ts"
import * as PlayerKeys from "../../../core/network/noise/PlayerKeys.ts"
import { FrameError, frameOf, FrameSplitter, strangerBodyBytesMax } from "../../../protocol/Frame.ts"
import { usualPorts } from "../../../protocol/Ports.ts"
import { AddressLimits } from "../../../services/clients/AddressLimits.ts"
import { Capacity } from "../../../services/clients/Capacity.ts"
import { ClientGateway, ClientGatewayError } from "../../../services/clients/ClientGateway.ts"
import { ClientPort } from "../../../services/clients/ClientPort.ts"
import { Sessions } from "../../../services/clients/Sessions.ts"
import { SecureRandom } from "../../../services/network/SecureRandom.ts"
import { linkError } from "../../network/links/LinkPlace.ts"
import * as Warnings from "../../network/sockets/Warnings.ts"
import * as DatagramsDgram from "../../network/udp/DatagramsDgram.ts"
import type { UdpConnection } from "../../network/udp/UdpConnection.ts"
import * as UdpEndpoint from "../../network/udp/UdpEndpoint.ts"
import { atOnce } from "./ClientSession.ts"

/** The key of the newest-wins channel that carries views. */
const viewKey = 0

/** The UDP endpoint that thin clients connect to. */
export class ClientEndpoint extends Context.Tag("hostless/ClientEndpoint")<ClientEndpoint, UdpEndpoint.UdpEndpoint>() {}

export interface Options {
  /** The local IPv4 address to listen on, or `0.0.0.0` for all of them. */
  readonly address: string
  /**
   * The port to listen on, or 0 for any free port.
   * @default 50020, or any free port if that one is taken
   */
  readonly port?: number | undefined
}

/**
 * Binds the client port and provides it as `ClientPort`, which the node announces. Fails with `ClientGatewayError` if
 * the port cannot be bound.
 */
export const endpointLayer = (
  { address, port }: Options
): Layer.Layer<ClientEndpoint | ClientPort, ClientGatewayError> =>
  endpointLayerOn(
    Effect.flatMap(
      Effect.all([DatagramsDgram.make, AddressLimits, Capacity, Warnings.make]),
      ([datagrams, { idle, screens }, capacity, warn]) =>
        UdpEndpoint.make(datagrams, {
          address,
          port,
          perAddressMax: idle + screens,
          // Leave room for as many again that are connecting or disconnecting.
          strangersMax: 2 * capacity.screens,
          flooded: (address) => warn(Warnings.flooded("datagrams", "players"), { address }),
          defaultPort: usualPorts.clients,
          connected: false
        })
    ).pipe(Effect.mapError((error) => {
      const { detail, reason } = linkError("UDP", { address, port }, error)
      return new ClientGatewayError({ reason, detail })
    }))
  )

/** Like `endpointLayer`, for an endpoint on any datagram network. */
export const endpointLayerOn = (
  endpoint: Effect.Effect<UdpEndpoint.UdpEndpoint, ClientGatewayError, Scope.Scope>
): Layer.Layer<ClientEndpoint | ClientPort, ClientGatewayError> =>
  Layer.effect(ClientPort, Effect.map(ClientEndpoint, ({ place }) => place.port)).pipe(
    Layer.provideMerge(Layer.scoped(ClientEndpoint, endpoint))
  )

const make = Effect.gen(function*() {
  const endpoint = yield* ClientEndpoint
  const sessions = yield* Sessions
  if (sessions.invitation !== undefined) endpoint.seal(PlayerKeys.ofServer(sessions.invitation, yield* SecureRandom))
  let count = 0

  const take = (connection: UdpConnection): void => {
    const source = sourceOf(connection.ends.there)
    // The endpoint closes a connection that is given no handler.
    if (sessions.isFull(source)) return
    const splitter = new FrameSplitter(strangerBodyBytesMax)
    let isGone = false
    const gone = (): void => {
      if (isGone) return
      isGone = true
      count -= 1
      session.gone()
    }
    const session = sessions.attach({
      hasFlowControl: true,
      isOpen: () => !connection.isOver && !connection.isEnding,
      bufferedBytes: () => connection.queuedBytes,
      send: (body) => connection.write(frameOf(body)),
      sendNewest: (body) => {
        if (!connection.post(viewKey, body)) connection.write(frameOf(body))
      },
      // No ping is needed: the connection has its own keepalive and timeout.
      ask: () => {},
      end: (why) => {
        if (atOnce.has(why)) connection.destroy()
        else connection.end()
        // Deferred, because the client may be in the middle of handling a message.
        endpoint.after(0, gone)
      }
    }, source)
    count += 1
    connection.handler = {
      receive: (chunk) => {
        try {
          for (const body of splitter.push(chunk)) session.receive(body)
        } catch (error) {
          if (!(error instanceof FrameError)) throw error
          session.broke()
          connection.destroy()
          gone()
        }
      },
      message: (_key, body) => session.receive(body),
      drained: session.drained,
      ended: () => {
        connection.destroy()
        gone()
      }
    }
  }
  yield* Effect.acquireRelease(
    Effect.sync(() => endpoint.listen(take)),
    // Refuse new connections from now on.
    () => Effect.sync(() => endpoint.listen(() => {}))
  )
  return ClientGateway.of({
    place: endpoint.place,
    count: Effect.sync(() => count),
    rejected: Effect.sync(() => endpoint.rejectedCount)
  })
})

/**
 * Provides `ClientGateway`, which attaches each connection of the `ClientEndpoint` to `Sessions`. In a private cluster,
 * connections need the player key and are encrypted.
 */
export const layer: Layer.Layer<ClientGateway, never, ClientEndpoint | Sessions> = Layer.scoped(ClientGateway, make)
