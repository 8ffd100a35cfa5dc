/** An HTTP server for strangers. It limits the rate and number of their connections and requests. */
import { randomBytes } from "node:crypto"
import type { IncomingHttpHeaders, IncomingMessage, RequestListener, Server, ServerResponse } from "node:http"
import type { Server as Listener, Socket } from "node:net"
import { AddressRateLimiter, type AddressRates } from "../../core/network/admission/AddressRateLimiter.ts"
import { type Source, sourceOf } from "../../core/network/admission/Source.ts"
import { WaitingRoom } from "../../core/network/admission/WaitingRoom.ts"
import { usual } from "../../services/clients/AddressLimits.ts"
import * as Gate from "../network/sockets/Gate.ts"
import * as Guarded from "../network/sockets/Guarded.ts"
import * as Turns from "../network/sockets/Turns.ts"
import * as Warnings from "../network/sockets/Warnings.ts"
import * as Proxies from "./Proxies.ts"

/**
 * The limits for all remote addresses together, and for this machine, which may open a thousand clients at once. Idle
 * and active connections are counted separately.
 */
const connectionsMax = { strangers: 512, here: 2_048 } as const
/**
 * Active connections allowed per address, as a multiple of its idle limit. Phones behind one router may all load the
 * page at once.
 */
const askingPerIdle = 8

/**
 * The maximum number of requests in flight on one connection. Browsers and proxies do not pipeline. If a connection
 * closes with pipelined requests still queued, Node never reports them as finished, and their resources would leak.
 */
const requestsMax = 1

/**
 * Limits the plain HTTP connections to a port, per address and in total. At the limit, a new connection evicts
 * the oldest, so holding connections open cannot lock others out.
 *
 * Applies the limits to a server. `idle` is the maximum number of idle connections per address. `evicted` is called for
 * each eviction. `visitorOf` attributes a request, so that visitors behind a proxy cannot evict each other's downloads.
 */
const limitConnections = (
  server: Server,
  idle: number,
  sourceOf: (remote: string) => Source,
  visitorOf: (request: IncomingMessage) => Source,
  evicted: (source: Source) => void
): void => {
  const silent = new WaitingRoom<Socket>({ each: idle, ...connectionsMax })
  const asking = new WaitingRoom<Socket>({ each: idle * askingPerIdle, ...connectionsMax })
  const places = new WeakMap<Socket, { readonly room: WaitingRoom<Socket>; readonly source: Source }>()
  const leave = (socket: Socket): void => {
    const place = places.get(socket)
    place?.room.leave(socket, place.source)
    places.delete(socket)
  }
  const enter = (socket: Socket, room: WaitingRoom<Socket>, source: Source): void => {
    leave(socket)
    if (socket.destroyed) return
    places.set(socket, { room, source })
    const other = room.enter(socket, source)
    if (other === null) return
    evicted(places.get(other)!.source)
    other.destroy()
  }
  const rest = (socket: Socket): void => enter(socket, silent, sourceOf(socket.remoteAddress ?? ""))
  server.prependListener("connection", (socket: Socket) => {
    rest(socket)
    socket.once("close", () => leave(socket))
  })
  const waiting = new WeakMap<Socket, number>()
  server.prependListener("request", (request, response) => {
    const { socket } = request
    const before = waiting.get(socket) ?? 0
    // Node still parses the remaining pipelined requests, but they are ignored.
    if (before >= requestsMax) return void socket.destroy()
    waiting.set(socket, before + 1)
    enter(socket, asking, visitorOf(request))
    response.once("close", () => {
      waiting.set(socket, waiting.get(socket)! - 1)
      if (places.has(socket)) rest(socket)
    })
  })
  // After an upgrade, the connection is either counted as a client or refused.
  server.prependListener("upgrade", ({ socket }) => {
    leave(socket)
    // Node hands the socket over to the listeners. If this is the only one, it would stay open and keep the server from closing.
    if (server.listenerCount("upgrade") === 1) socket.destroy()
  })
}

export interface Options extends Proxies.Options {
  /** Names the server in warnings, such as "the page". */
  readonly name: string
  /** The maximum number of idle connections per address. */
  readonly idle?: number
  readonly arrivals?: Gate.GateRates
  readonly requests?: AddressRates
  /** Maps sources that share their limits to one. */
  readonly widen?: (source: Source) => Source
  /** Frees a request from the rate limit, and its body from time slicing. */
  readonly isTrusted?: (request: IncomingMessage) => boolean
  /** The connections belong to another server, which passes some of their requests on. They are never evicted. */
  readonly isMounted?: boolean
  readonly admitted?: (socket: Socket) => void
  /** The warning when a connection is closed to make room. */
  readonly tooMany?: string
  readonly warn: (text: string, notes: Readonly<Record<string, unknown>>) => void
}

export interface LimitedServer {
  /** It never listens itself. */
  readonly server: Server
  /** Creates a listener that passes connections to `server`. */
  readonly makeGate: () => Listener
  readonly visitorOf: (remote: string, headers: IncomingHttpHeaders) => Source
  /** Counts a request against the rate limit. This is done already for requests other than upgrades. */
  readonly isAllowed: (request: IncomingMessage) => boolean
}

export const tooManyRequests = "Too many requests from your address."

/** Connections and requests per second, per address and in total, and how many connections may queue to be accepted. */
const rates = { each: 250, all: 1_000, burst: 4, outside: 2_048 }
/** Longer than routers keep idle connections. One that reuses a connection just as it closes answers 502. */
const proxyKeepAliveMs = 620_000
/** The socket options that Node's HTTP server uses when it listens itself. */
const asHttp = { allowHalfOpen: true, noDelay: true } as const

export const refuse = (response: ServerResponse, status: number, reason: string): void => {
  response.writeHead(status, {
    "content-type": "text/plain; charset=utf-8",
    "cache-control": "no-store",
    ...(status >= 429 && { "retry-after": "1" }),
    ...(status === 429 && { connection: "close" })
  })
  response.end(`${reason}\n`)
}

export const make = (answer: RequestListener, options: Options): LimitedServer => {
  const { admitted, arrivals = rates, idle = usual.idle, name, requests = rates, warn } = options
  const { tooMany = `Too many connections to ${name}; closing the oldest.`, widen = (source) => source } = options
  const proxies = Proxies.make(options)
  const visitorOf: LimitedServer["visitorOf"] = (remote, headers) =>
    widen(proxies?.visitorOf(remote, headers) ?? sourceOf(remote))
  const senderOf = ({ headers, socket }: IncomingMessage): Source => visitorOf(socket.remoteAddress ?? "", headers)
  const asked = new AddressRateLimiter(requests, randomBytes(4).readUInt32BE(), performance.now())
  const isAllowed = (request: IncomingMessage): boolean =>
    options.isTrusted?.(request) === true || asked.passes(senderOf(request).name, performance.now())
  const server = Guarded.httpServer((request, response) => {
    // `limitConnections` closed this connection for pipelining requests.
    if (request.socket.destroyed) return
    if (options.isTrusted?.(request) === true) response.once("close", Turns.exempt(request.socket))
    Turns.expectBody(request)
    if (isAllowed(request)) answer(request, response)
    else refuse(response, 429, tooManyRequests)
  }, Turns.hasUnread)
  if (proxies !== null) server.keepAliveTimeout = proxyKeepAliveMs
  // A proxy's connection cannot be attributed to a client before a request arrives, so it counts as local.
  const callerOf = (remote: string): Source => ({
    ...widen(sourceOf(remote)),
    ...(proxies?.has(remote) === true && { isHere: true })
  })
  if (options.isMounted !== true) {
    limitConnections(server, idle, callerOf, senderOf, (source) => warn(tooMany, { address: source.name }))
    // Node only enforces request timeouts after "listening".
    server.emit("listening")
  }
  const makeGate = (): Listener =>
    Gate.server(
      asHttp,
      arrivals,
      (socket) => {
        server.emit("connection", socket)
        admitted?.(socket)
      },
      (address) => warn(Warnings.flooded("connections", name), { address })
    )
  return { server, makeGate, visitorOf, isAllowed }
}
