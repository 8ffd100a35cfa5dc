/** Implements `Datagrams` with `node:dgram`. */
import { Effect, type Scope } from "effect"
import { createHmac, randomBytes } from "node:crypto"
import type { Socket } from "node:dgram"
import type { Mac } from "../../../core/network/udp/AddressValidation.ts"
import type { Place } from "../../../services/Discovery.ts"
import { plain } from "../sockets/Networks.ts"
import type { Datagrams, DatagramSocket, SocketEvents } from "./Datagrams.ts"
import * as UdpSocket from "./UdpSocket.ts"

/** The requested receive buffer size, which holds more than a full window of datagrams. The OS may grant less. */
const receiveBufferBytes = 1024 * 1024

/** How many other ports to try if a free port is taken before it can be rebound. */
const triesMax = 16

type Bound = Socket | NodeJS.ErrnoException

/** Binds a socket and enlarges its receive buffer. */
const opened = (place: Place, done: (result: Bound) => void): void =>
  UdpSocket.bind(place, (socket) => {
    if (!(socket instanceof Error)) {
      try {
        socket.setRecvBufferSize(receiveBufferBytes)
      } catch {
        // Keep the default size.
      }
    }
    done(socket)
  })

/** Finds a free port and binds it by number, because Linux releases an automatically assigned port on disconnect. */
const openedAnywhere = (address: string, done: (result: Bound) => void, tries = triesMax): void =>
  opened({ address, port: 0 }, (result) => {
    if (result instanceof Error) return done(result)
    const { port } = result.address()
    result.close()
    opened({ address, port }, (again) => {
      const isTaken = again instanceof Error && again.code === "EADDRINUSE"
      if (isTaken && tries > 0) openedAnywhere(address, done, tries - 1)
      else done(again)
    })
  })

const placeOf = (socket: Socket): Place => {
  const { address, port } = socket.address()
  return { address: plain(address), port }
}

class DgramSocket implements DatagramSocket {
  place: Place
  private state: "unconnected" | "connected" | "closed" = "unconnected"
  /** The only source that is accepted; null for any. */
  private peer: Place | null = null

  constructor(private readonly socket: Socket, private readonly events: SocketEvents) {
    this.place = placeOf(socket)
    socket.on("error", this.failed).on("message", (datagram, { address, port }) => {
      if (this.state === "closed") return
      const from = { address: plain(address), port }
      // Datagrams from a previous peer may still be in the receive buffer.
      if (this.peer === null || (from.port === this.peer.port && from.address === this.peer.address)) {
        events.receive(datagram, from)
      }
    })
  }

  readonly send = (datagram: Uint8Array, to: Place | null): void => {
    if (this.state === "closed") return
    if (to !== null) this.socket.send(datagram, to.port, to.address, this.sent)
    else if (this.state === "connected") this.socket.send(datagram, this.sent)
  }

  readonly connect = (to: Place, done: (error: Error | null) => void): void => {
    if (this.state === "closed") return
    if (this.state === "connected") this.socket.disconnect()
    this.state = "unconnected"
    this.peer = to
    // The callback also receives errors, although its type does not say so.
    const connected = (error?: Error): void => {
      if (this.state === "closed") return
      if (error === undefined) {
        this.state = "connected"
        this.place = placeOf(this.socket)
      }
      done(error ?? null)
    }
    this.socket.connect(to.port, to.address, connected as () => void)
  }

  readonly close = (): void => {
    if (this.state === "closed") return
    this.state = "closed"
    this.socket.close()
  }

  private readonly sent = (error: NodeJS.ErrnoException | null): void => {
    if (error !== null) this.failed(error)
  }

  private readonly failed = (error: NodeJS.ErrnoException): void => {
    if (this.state === "connected" && error.code === "ECONNREFUSED") this.events.refused()
  }
}

const bind: Datagrams["bind"] = (place, events, done) => {
  const bound = (result: Bound) => done(result instanceof Error ? result : new DgramSocket(result, events))
  if (place.port === 0) openedAnywhere(place.address, bound)
  else opened(place, bound)
}

/** Creates a MAC function with a random key that exists only in this process. */
export const freshMac = (): Mac => {
  const key = randomBytes(32)
  return (bytes) => createHmac("sha256", key).update(bytes).digest()
}

/**
 * Real sockets. They use real time rather than Effect's `Clock`, because their peers do. Pending timers are cancelled
 * when the scope closes.
 */
export const make: Effect.Effect<Datagrams, never, Scope.Scope> = Effect.gen(function*() {
  const timers = new Set<NodeJS.Timeout>()
  yield* Effect.addFinalizer(() =>
    Effect.sync(() => {
      for (const timer of timers) clearTimeout(timer)
    })
  )
  return {
    bind,
    nowMs: () => performance.now(),
    after: (ms, callback) => {
      const timer = setTimeout(() => {
        timers.delete(timer)
        callback()
      }, ms)
      timers.add(timer)
    },
    soon: (callback) => void setImmediate(callback),
    uint32: () => randomBytes(4).readUInt32BE(),
    mac: freshMac()
  }
})
