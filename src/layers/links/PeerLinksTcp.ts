/** Peer links over TCP. */
import { Effect, Layer } from "effect"
import type { Socket } from "node:net"
import { usualPorts } from "../../protocol/Ports.ts"
import { runner } from "../../services/Organs.ts"
import { PeerLinks } from "../../services/PeerLinks.ts"
import * as Gate from "../sockets/Gate.ts"
import * as Guarded from "../sockets/Guarded.ts"
import * as Networks from "../sockets/Networks.ts"
import * as Warnings from "../sockets/Warnings.ts"
import { linkError, type LinkOptions, type LinksLayer, listen } from "./LinkPlace.ts"
import * as TcpWire from "./TcpWire.ts"
import * as Transport from "./Transport.ts"

/** How long a closing socket may take to send what waits, in milliseconds. */
const lingerMs = 250
/** An idle connection is probed after so long, so that one that only this side believes in does not last. */
const keepAliveMs = 1_000
/** Connections a second that are taken, of each address and in all; and how many may wait for it. */
const arrivals = { each: 200, all: 400, burst: 1, outside: 256 }
/** Of connections that are taken, and of those that are dialled. */
const kept = { noDelay: true, keepAlive: true, keepAliveInitialDelay: keepAliveMs } as const

/** Every socket of this node, so that none outlives it. */
const makeSockets = Effect.gen(function*() {
  const all = new Set<Socket>()
  yield* Effect.addFinalizer(() =>
    Effect.zipRight(
      // What was said at the end is on its way; this is how long it may take.
      Effect.timeoutOption(
        Effect.interruptible(Effect.forEach(all, onceClosed, { concurrency: "unbounded", discard: true })),
        lingerMs
      ),
      Effect.sync(() => {
        for (const socket of all) socket.destroy()
      })
    )
  )
  const run = yield* runner("the links' sockets")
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
  /** Whoever dials this node is hung up on. Default: no. */
  readonly onlyDials?: boolean | undefined
}

const make = Effect.fnUntraced(function*(options: Options) {
  const sockets = yield* makeSockets
  const warn = yield* Warnings.make
  let taken: ((socket: Socket) => void) | null = null
  const server = yield* Effect.acquireRelease(
    Effect.sync(() =>
      Gate.server(kept, arrivals, (socket) => {
        sockets.own(socket)
        taken?.(socket)
      }, (address) => warn(Warnings.flooded("connections", "links"), { address }))
    ),
    (server) => Effect.sync(() => server.close())
  )
  const at = (port: number) => listen(server, options.address, port)
  const port = yield* (options.port === undefined
    ? Effect.catchIf(at(usualPorts.linksTcp), (error) => error.code === "EADDRINUSE", () => at(0))
    : at(options.port)).pipe(Effect.mapError((error) => linkError("TCP", options, error)))
  const report = yield* runner("the links' port")
  server.on("error", (error) => {
    report(Effect.logWarning("a connection could not be taken", { detail: error.message }))
  })

  const from = options.address === Networks.everywhere ? {} : { localAddress: options.address }
  const transport: Transport.Transport<Socket> = {
    place: { address: options.address, port },
    listen: (take) => {
      taken = options.onlyDials === true ? (socket) => socket.destroy() : take
    },
    connect: ({ address, port }, connected, failed) => {
      const socket = Guarded.connect({ host: address, port, ...kept, ...from })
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
    wire: (socket, end) => TcpWire.make(socket, end, sockets.lingerThenDestroy)
  }
  const mesh = yield* Transport.make(transport, options)
  yield* Networks.watch(options.address, () => mesh.moved(Networks.own()))
  return mesh.service()
})

/** Links over TCP, as `PeerLinks` promises them; LinkError where the address or port cannot be had. */
export const layer = (options: Options): LinksLayer => Layer.scoped(PeerLinks, make(options))
