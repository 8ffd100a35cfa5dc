/**
 * Limits the plain HTTP connections to the page's port, per address and in total. At the limit, a new connection evicts
 * the oldest, so holding connections open cannot lock others out.
 */
import type { Server } from "node:http"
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
 * each eviction.
 */
export const bound = (
  server: Server,
  idle: number,
  sourceOf: (remote: string) => Source,
  evicted: (source: Source) => void
): void => {
  const silent = new WaitingRoom<Socket>({ each: idle, ...most })
  const asking = new WaitingRoom<Socket>({ each: idle * askingPerIdle, ...most })
  const sources = new WeakMap<Socket, Source>()
  const go = (from: WaitingRoom<Socket> | null, to: WaitingRoom<Socket> | null, socket: Socket): void => {
    const source = sources.get(socket)
    if (source === undefined || (from !== null && !from.leave(socket, source)) || socket.destroyed) return
    const other = to?.enter(socket, source) ?? null
    if (other === null) return
    evicted(source)
    other.destroy()
  }
  server.prependListener("connection", (socket: Socket) => {
    sources.set(socket, sourceOf(socket.remoteAddress ?? ""))
    go(null, silent, socket)
    socket.once("close", () => {
      go(silent, null, socket)
      go(asking, null, socket)
    })
  })
  const waiting = new WeakMap<Socket, number>()
  server.prependListener("request", ({ socket }, response) => {
    const before = waiting.get(socket) ?? 0
    // Node still parses the remaining pipelined requests, but they are ignored.
    if (before >= requestsMax) return void socket.destroy()
    waiting.set(socket, before + 1)
    go(silent, asking, socket)
    response.once("close", () => {
      waiting.set(socket, waiting.get(socket)! - 1)
      go(asking, silent, socket)
    })
  })
  // After an upgrade, the connection is either counted as a client or refused.
  server.prependListener("upgrade", ({ socket }) => go(silent, null, socket))
}
