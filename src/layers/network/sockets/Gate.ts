/**
 * A TCP server that rate limits new connections. Excess connections wait unread in a queue and are admitted a little
 * later. Queueing costs almost nothing, whereas a refused client would reconnect at once.
 */
import type { Server, ServerOpts, Socket } from "node:net"
import { AddressRateLimiter, type AddressRates } from "../../../core/network/admission/AddressRateLimiter.ts"
import * as Guarded from "./Guarded.ts"
import { plain } from "./Networks.ts"
import * as Turns from "./Turns.ts"

/** How often the queue is checked, in milliseconds. */
const checkEveryMs = 50

/**
 * The most that one admission is charged to the time slice, in milliseconds. The cap lets several connections in per
 * slice, however busy the machine is.
 */
const letInMs = 0.06

export interface GateRates extends AddressRates {
  /** The maximum queue length. When it is exceeded, the oldest connection is closed. */
  readonly outside: number
}

const addressOf = (socket: Socket): string => plain(socket.remoteAddress ?? "")

/**
 * Creates the server. `letIn` must attach the socket's listeners synchronously. `crowded` is called for each connection
 * that is evicted from the full queue.
 */
export const server = (
  options: ServerOpts,
  rates: GateRates,
  letIn: (socket: Socket) => void,
  crowded: (address: string) => void
): Server => {
  const limiter = new AddressRateLimiter(rates, Math.floor(Math.random() * 2 ** 32), performance.now())
  /** Queued connections in order of arrival, each with its address once that has been looked up. */
  const outside = new Map<Socket, string | null>()
  let timer: NodeJS.Timeout | null = null
  const open = (socket: Socket): void => {
    letIn(socket)
    socket.resume()
  }

  const tryOne = (socket: Socket): boolean => {
    // Stop when the time slice is used up, so that a burst of connections cannot block other work.
    if (Turns.isOver()) return false
    const address = outside.get(socket) ?? addressOf(socket)
    if (!limiter.passes(address, performance.now())) {
      outside.set(socket, address)
      return false
    }
    outside.delete(socket)
    Turns.spend(() => open(socket), letInMs)
    return true
  }
  const admitQueued = (): void => {
    timer = null
    for (const socket of outside.keys()) {
      if (gate.listening) {
        if (Turns.isOver()) break
        tryOne(socket)
      } else {
        outside.delete(socket)
        socket.destroy()
      }
    }
    if (outside.size > 0) timer = setTimeout(admitQueued, Turns.isOver() ? 1 : checkEveryMs)
  }
  const onConnection = (socket: Socket): void => {
    Turns.accepted()
    outside.set(socket, null)
    if (tryOne(socket)) return
    if (outside.size > rates.outside) {
      const [oldest, from] = outside.entries().next().value!
      outside.delete(oldest)
      crowded(from ?? addressOf(oldest))
      oldest.destroy()
    }
    timer ??= setTimeout(admitQueued, 1)
  }
  const gate = Guarded.server({ ...options, pauseOnConnect: true }).on("connection", onConnection)
  return gate
}
