/**
 * Connections to the page's port that are no screens. They are bounded, for each address and in all; who comes always finds room, since
 * the one that has waited longest goes for it. So nobody shuts the port by holding connections.
 */
import type { Server } from "node:http"
import type { Socket } from "node:net"
import type { Source } from "../../core/admission/Source.ts"
import { WaitingRoom } from "../../core/admission/WaitingRoom.ts"

/** The most of all strangers, and of this machine, which may open a thousand screens at once: of each kind. */
const most = { strangers: 512, here: 2_048 } as const
/** Of one address that is being answered, for each that may be idle: phones behind one router load a page at once. */
const askingPerIdle = 8

/**
 * So many requests may wait for their answers on one connection: browsers and proxies send one after the other. Of more, Node never
 * tells that they are over where the connection ends before it is their turn, and what belongs to them would stay for good.
 */
const requestsMax = 1

/** `idle`: the most of one address that ask for nothing. `outdone`: told of each that had to go. */
export const bound = (
  server: Server,
  idle: number,
  sourceOf: (remote: string) => Source,
  outdone: (source: Source) => void
): void => {
  const silent = new WaitingRoom<Socket>({ each: idle, ...most })
  const asking = new WaitingRoom<Socket>({ each: idle * askingPerIdle, ...most })
  const sources = new WeakMap<Socket, Source>()
  const go = (from: WaitingRoom<Socket> | null, to: WaitingRoom<Socket> | null, socket: Socket): void => {
    const source = sources.get(socket)
    if (source === undefined || (from !== null && !from.leave(socket, source)) || socket.destroyed) return
    const other = to?.enter(socket, source) ?? null
    if (other === null) return
    outdone(source)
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
    // What else came with it is read, but nobody does anything about it.
    if (before >= requestsMax) return void socket.destroy()
    waiting.set(socket, before + 1)
    go(silent, asking, socket)
    response.once("close", () => {
      waiting.set(socket, waiting.get(socket)! - 1)
      go(asking, silent, socket)
    })
  })
  // From now on it is a screen, or refused.
  server.prependListener("upgrade", ({ socket }) => go(silent, null, socket))
}
