/**
 * The way in to a server over TCP. Who comes faster than the server can bear waits outside, unread, and is let in a little later:
 * that costs next to nothing, while who is refused comes again at once.
 */
import type { Server, ServerOpts, Socket } from "node:net"
import { AddressRateLimiter, type AddressRates } from "../../core/admission/AddressRateLimiter.ts"
import * as Guarded from "./Guarded.ts"
import { plain } from "./Networks.ts"
import * as Turns from "./Turns.ts"

/** How often those outside are looked at, in milliseconds. */
const lookEveryMs = 50

/** What one that is let in takes of a turn, at most, in milliseconds: some are let in in each, however busy the machine is. */
const letInMs = 0.06

export interface GateRates extends AddressRates {
  /** So many may be outside: the oldest has to go. */
  readonly outside: number
}

/** A connection of which nobody has made a socket yet: that takes five times as long as to accept it. Node documents none of this. */
interface Caller {
  readonly close: () => void
  readonly getpeername: (told: { address?: string }) => number
}

/** What Node's servers listen with. It tells of all who came since the last look in one go, however many they are. */
interface Listening {
  onconnection: (error: number, caller: Caller) => void
}

const addressOf = (caller: Caller): string => {
  const told: { address?: string } = {}
  caller.getpeername(told)
  return plain(told.address ?? "")
}

/** `letIn` gives a socket its listeners at once. `crowded`: told of each that has to go since too many are outside. */
export const server = (
  options: ServerOpts,
  rates: GateRates,
  letIn: (socket: Socket) => void,
  crowded: (address: string) => void
): Server => {
  const limiter = new AddressRateLimiter(rates, Math.floor(Math.random() * 2 ** 32), performance.now())
  /** With their addresses, as far as they were asked for, in the order in which they came. */
  const outside = new Map<Caller, string | null>()
  let timer: NodeJS.Timeout | null = null
  let open = (_caller: Caller): void => {}

  const tryOne = (caller: Caller): boolean => {
    // A thousand at once hold up nothing else.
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
    if (outside.size > 0) timer = setTimeout(look, Turns.isOver() ? 1 : lookEveryMs)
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
