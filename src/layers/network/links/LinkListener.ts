/** The TCP server on which links arrive. A node may bind it before it builds anything that depends on its port. */
import { Context, Effect, type Scope } from "effect"
import type { Server, Socket } from "node:net"
import type { LinkError } from "../../../services/PeerLinks.ts"
import * as Gate from "../sockets/Gate.ts"
import { linkError, listen } from "./LinkPlace.ts"

/** The idle time before TCP keepalive probes start, in milliseconds. They detect half-open connections. */
const keepAliveMs = 1_000
/** Connections accepted per second, per address and in total, and how many may queue to be accepted. */
const arrivals = { each: 200, all: 400, burst: 1, outside: 256 }
/** Socket options for both incoming and outgoing connections. */
export const socketOptions = { noDelay: true, keepAlive: true, keepAliveInitialDelay: keepAliveMs } as const

export interface Handlers {
  readonly onConnection: (socket: Socket) => void
  readonly onFlood: (address: string) => void
  readonly onError: (error: Error) => void
}

export interface LinkListener {
  readonly address: string
  readonly port: number
  /** Until this is called, every connection is closed. The port is given up when the scope closes. */
  readonly serve: (handlers: Handlers) => Effect.Effect<void, never, Scope.Scope>
}

/** A listener that `PeerLinksTcp` uses if it is asked for that address and port. */
export class Bound extends Context.Reference<Bound>()("hostless/LinkListener/Bound", {
  defaultValue: (): LinkListener | null => null
}) {}

/** Listens on the first of `ports` that is free, until the scope closes. */
export const bind = Effect.fnUntraced(function*(
  address: string,
  ports: readonly [number, ...ReadonlyArray<number>]
): Effect.fn.Return<LinkListener, LinkError, Scope.Scope> {
  let handlers: Handlers = { onConnection: (socket) => socket.destroy(), onFlood: () => {}, onError: () => {} }
  const server: Server = Gate.server(
    socketOptions,
    arrivals,
    (socket) => handlers.onConnection(socket),
    (source) => handlers.onFlood(source)
  )
  const closeWithScope = Effect.addFinalizer(() => Effect.sync(() => server.close()))
  yield* closeWithScope
  const from = ([port, next, ...rest]: typeof ports): Effect.Effect<number, LinkError> =>
    Effect.catchAll(listen(server, address, port), (error) => {
      const problem = linkError("TCP", { address, port }, error)
      return problem.reason === "port" && next !== undefined ? from([next, ...rest]) : problem
    })
  const port = yield* from(ports)
  server.on("error", (error) => handlers.onError(error))
  return { address, port, serve: (own) => Effect.zipRight(Effect.sync(() => handlers = own), closeWithScope) }
})
