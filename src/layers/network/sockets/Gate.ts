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

/**
 * The raw handle of an accepted connection. Wrapping it in a `Socket` costs five times as much as accepting it, so that
 * is deferred. This is an undocumented Node API.
 */
interface Caller {
  readonly close: () => void
  readonly getpeername: (told: { address?: string }) => number
}

/** The raw handle of a Node server. It reports all pending connections in one burst, however many there are. */
interface Listening {
  onconnection: (error: number, caller: Caller) => void
}

const addressOf = (caller: Caller): string => {
  const told: { address?: string } = {}
  caller.getpeername(told)
  return plain(told.address ?? "")
}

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
  const outside = new Map<Caller, string | null>()
  let timer: NodeJS.Timeout | null = null
  let open = (_caller: Caller): void => {}

  const tryOne = (caller: Caller): boolean => {
    // Stop when the time slice is used up, so that a burst of connections cannot block other work.
    if (Turns.isOver()) return false
    const address = outside.get(caller) ?? addressOf(caller)
    if (!limiter.passes(address, performance.now())) {
      outside.set(caller, address)
      return false
    }
    outside.delete(caller)
    Turns.spend(() => open(caller), letInMs)
    return true
  }
  const look = (): void => {
    timer = null
    for (const caller of outside.keys()) {
      if (gate.listening) {
        if (Turns.isOver()) break
        tryOne(caller)
      } else {
        outside.delete(caller)
        caller.close()
      }
    }
    if (outside.size > 0) timer = setTimeout(look, Turns.isOver() ? 1 : checkEveryMs)
  }
  const come = (caller: Caller): void => {
    outside.set(caller, null)
    if (tryOne(caller)) return
    if (outside.size > rates.outside) {
      const [oldest, from] = outside.entries().next().value!
      outside.delete(oldest)
      crowded(from ?? addressOf(oldest))
      oldest.close()
    }
    timer ??= setTimeout(look, 1)
  }
  const gate = Guarded.server({ ...options, pauseOnConnect: true }).on("connection", (socket) => {
    letIn(socket)
    socket.resume()
  })
  return gate.on("listening", () => {
    const listening = (gate as unknown as { readonly _handle: Listening })._handle
    const usual = listening.onconnection
    open = (caller) => usual.call(listening, 0, caller)
    listening.onconnection = (error, caller) => error === 0 ? come(caller) : usual.call(listening, error, caller)
  })
}
