/** Binds `node:dgram` sockets. */
import { Effect, type Scope } from "effect"
import type { Socket, SocketOptions } from "node:dgram"
import { isIPv6 } from "node:net"
import * as Guarded from "../sockets/Guarded.ts"
import { everywhere } from "../sockets/Networks.ts"

export interface Options {
  /** The local address. `0.0.0.0` includes IPv6 if the machine supports it. */
  readonly address: string
  /** The port, or 0 for any free port. */
  readonly port: number
  /**
   * Whether other sockets may share the port. Each of them receives every broadcast.
   * @default false
   */
  readonly shared?: boolean
  /**
   * Whether the socket may send broadcasts, which rules out dual-stack mode.
   * @default false
   */
  readonly broadcast?: boolean
}

type Lookup = NonNullable<SocketOptions["lookup"]>

/** Skips DNS. All destinations are numeric, and without a lookup a datagram is sent immediately. */
const asItIs: Lookup = (address, _options, callback) => callback(null, address, 4)
/** An IPv6 socket reaches IPv4 addresses in their mapped form. */
const mapped: Lookup = (address, _options, callback) =>
  callback(null, isIPv6(address) ? address : `::ffff:${address}`, 6)

const bindTo = (
  { address, broadcast = false, port, shared = false }: Options,
  done: (result: Socket | NodeJS.ErrnoException) => void
): void => {
  const family = isIPv6(address) ? { type: "udp6", lookup: mapped } as const : { type: "udp4", lookup: asItIs } as const
  const socket = Guarded.datagramSocket({ ...family, reuseAddr: shared })
  const failed = (error: NodeJS.ErrnoException) => {
    socket.close()
    done(error)
  }
  socket.once("error", failed)
  socket.bind({ address, port, exclusive: !shared }, () => {
    socket.off("error", failed)
    if (broadcast) socket.setBroadcast(true)
    done(socket)
  })
}

/** Errors that mean the machine has no IPv6. */
const noIpv6Errors = new Set(["EAFNOSUPPORT", "EADDRNOTAVAIL", "EINVAL"])

/** Binds a socket, which the caller must close. */
export const bind: typeof bindTo = (options, done) => {
  const { address, broadcast = false, shared = false } = options
  if (address !== everywhere || broadcast || shared) return bindTo(options, done)
  bindTo({ ...options, address: "::" }, (result) => {
    if (result instanceof Error && noIpv6Errors.has(result.code ?? "")) bindTo(options, done)
    else done(result)
  })
}

/** Binds a socket that closes with the scope. */
export const open = (options: Options): Effect.Effect<Socket, NodeJS.ErrnoException, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.async<Socket, NodeJS.ErrnoException>((resume) =>
      bind(options, (result) => resume(result instanceof Error ? Effect.fail(result) : Effect.succeed(result)))
    ),
    (socket) =>
      Effect.async<void>((resume) => void socket.removeAllListeners("message").close(() => resume(Effect.void)))
  )
