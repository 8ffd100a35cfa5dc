/** Peer links over TCP. */
import { Effect, Layer } from "effect"
import type { Socket } from "node:net"
import { usualPorts } from "../../../protocol/Ports.ts"
import { Activity } from "../../../services/node/Activity.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import * as Guarded from "../sockets/Guarded.ts"
import * as Networks from "../sockets/Networks.ts"
import * as Warnings from "../sockets/Warnings.ts"
import * as LinkListener from "./LinkListener.ts"
import type { LinkOptions, LinksLayer } from "./LinkPlace.ts"
import { ReadBatch } from "./ReadBatch.ts"
import * as TcpWire from "./TcpWire.ts"
import * as Transport from "./Transport.ts"

/** How long a closing socket may take to flush, in milliseconds. */
const lingerMs = 250

/** Tracks this node's sockets, so that all of them close with the scope. */
const makeSockets = Effect.gen(function*() {
  const all = new Set<Socket>()
  yield* Effect.addFinalizer(() =>
    Effect.zipRight(
      // Give the final messages time to leave.
      Effect.timeoutOption(
        Effect.interruptible(Effect.forEach(all, onceClosed, { concurrency: "unbounded", discard: true })),
        lingerMs
      ),
      Effect.sync(() => {
        for (const socket of all) socket.destroy()
      })
    )
  )
  const run = yield* runner("link sockets")
  return {
    own: (socket: Socket): void => {
      all.add(socket)
      socket.once("close", () => all.delete(socket))
    },
    lingerThenDestroy: (socket: Socket): void => {
      run(Effect.zipRight(
        Effect.timeoutOption(onceClosed(socket), lingerMs),
        Effect.sync(() => socket.destroy())
      ))
    }
  }
})

const onceClosed = (socket: Socket): Effect.Effect<void> =>
  Effect.async((resume) => {
    if (socket.closed) return resume(Effect.void)
    const done = () => resume(Effect.void)
    socket.once("close", done)
    return Effect.sync(() => socket.off("close", done))
  })

export interface Options extends LinkOptions {
  /**
   * Close every incoming connection, so that the node only has links that it dialled itself.
   * @default false
   */
  readonly onlyDials?: boolean | undefined
}

const make = Effect.fnUntraced(function*(options: Options) {
  const sockets = yield* makeSockets
  const warn = yield* Warnings.make
  let taken: ((socket: Socket) => void) | null = null
  const bound = yield* LinkListener.Bound
  const { port, serve } = bound?.address === options.address && bound.port === options.port
    ? bound
    : yield* LinkListener.bind(options.address, options.port === undefined ? [usualPorts.linksTcp, 0] : [options.port])
  const report = yield* runner("link listener")
  yield* serve({
    onConnection: (socket) => {
      sockets.own(socket)
      taken?.(socket)
    },
    onFlood: (address) => warn(Warnings.flooded("connections", "links"), { address }),
    onError: (error) => void report(Effect.logWarning("failed to accept a connection", { detail: error.message }))
  })

  // Only runners and gateways receive ticks from several hosts.
  const reads = (yield* Activity) === null ? null : new ReadBatch()
  const from = options.address === Networks.everywhere ? {} : { localAddress: options.address }
  const transport: Transport.Transport<Socket> = {
    place: { address: options.address, port },
    listen: (take) => {
      taken = options.onlyDials === true ? (socket) => socket.destroy() : take
    },
    connect: ({ address, port }, connected, failed) => {
      const socket = Guarded.connect({ host: address, port, ...LinkListener.socketOptions, ...from })
      const onError = (error: Error) => failed(error.message)
      sockets.own(socket)
      socket.once("error", onError)
      socket.once("connect", () => {
        socket.off("error", onError)
        connected(socket)
      })
      return () => {
        if (socket.connecting) socket.destroy()
      }
    },
    wire: (socket, end) => TcpWire.make(socket, end, sockets.lingerThenDestroy, reads)
  }
  const mesh = yield* Transport.make(transport, options)
  yield* Networks.watch(options.address, () => mesh.moved(Networks.own()))
  return mesh.service()
})

/**
 * Provides `PeerLinks` over TCP. Fails with `LinkError` if the address or port cannot be bound.
 *
 * @example
 * ```ts
 * const links = PeerLinksTcp.layer({ address: "0.0.0.0" }).pipe(
 *   Layer.provideMerge(DiscoveryUdp.layer({ address: "0.0.0.0" }))
 * )
 * ```
 */
export const layer = (options: Options): LinksLayer => Layer.scoped(PeerLinks, make(options))
