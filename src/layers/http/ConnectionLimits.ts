/**
 * Limits the plain HTTP connections to a port, per address and in total. At the limit, a new connection evicts
 * the oldest, so holding connections open cannot lock others out.
 */
import type { IncomingMessage, Server } from "node:http"
import type { Socket } from "node:net"
import type { Source } from "../../core/admission/Source.ts"
import { WaitingRoom } from "../../core/admission/WaitingRoom.ts"

/**
 * The limits for all remote addresses together, and for this machine, which may open a thousand clients at once. Idle
 * and active connections are counted separately.
 */
const most = { strangers: 512, here: 2_048 } as const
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
 * Applies the limits to a server. `idle` is the maximum number of idle connections per address. `evicted` is called for
 * each eviction. `visitorOf` attributes a request, so that visitors behind a proxy cannot evict each other's downloads.
 */
export const bound = (
  server: Server,
  idle: number,
  sourceOf: (remote: string) => Source,
  visitorOf: (request: IncomingMessage) => Source,
  evicted: (source: Source) => void
): void => {
  const silent = new WaitingRoom<Socket>({ each: idle, ...most })
  const asking = new WaitingRoom<Socket>({ each: idle * askingPerIdle, ...most })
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
  server.prependListener("upgrade", ({ socket }) => leave(socket))
}
