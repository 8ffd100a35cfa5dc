/**
 * Accepts and dials connections over datagrams, listening on one port.
 *
 * Between nodes, each end of a connection has its own connected socket. If either process dies, the next datagram to it
 * triggers a "port closed" error, which the OS reports only to connected sockets.
 */
import { Effect, type Scope } from "effect"
import { AddressRateLimiter } from "../../../core/network/admission/AddressRateLimiter.ts"
import { Quota } from "../../../core/network/admission/Quota.ts"
import { type Source, sourceOf } from "../../../core/network/admission/Source.ts"
import { AddressValidation, cookieLifetimeMs } from "../../../core/network/udp/AddressValidation.ts"
import { Connection } from "../../../core/network/udp/Connection.ts"
import { acceptorOf, type ConnectionId, encode, type Packet, parse, viewOf } from "../../../core/network/udp/Packet.ts"
import type { SealingKeys } from "../../../core/network/udp/Sealing.ts"
import type { Place } from "../../../services/Discovery.ts"
import type { Datagrams, DatagramSocket, SocketEvents } from "./Datagrams.ts"
import { type ConnectionOwner, lingerMs, type Path, UdpConnection } from "./UdpConnection.ts"
import { type DialOwner, UdpDial } from "./UdpDial.ts"

/** The maximum number of incoming connections from other machines, and from this one. Further hellos are ignored. */
export const connectionsMax = 512
const ownMax = 2_048
/** The default maximum number of connections per address. */
const perAddressMax = 32
/** How many used cookies are remembered, to recognise repeated hellos: from other machines, and from this one. */
export const greetedMax = 2_048
const ownGreetedMax = 4_096
/** Cookies remembered per address, as a multiple of its connection limit. */
const greetedPerConnection = 4
/** How often expired cookies are removed, in milliseconds. */
const forgetEveryMs = 250
/** Rate limit on datagrams that belong to no connection: per second, per address and in total. */
const strange = { each: 1_000, all: 2_000, burst: 1 }
/** The keepalive interval in milliseconds: its minimum, its growth per connection, and its maximum. */
const probeMsLeast = 5
const probeMsPerConnection = 2
const probeMsMost = 250

export interface Options {
  /** The local IPv4 address to listen on and dial from, or `0.0.0.0` for all of them. */
  readonly address: string
  /**
   * The port to listen on, or 0 for any free port. If omitted, `defaultPort` is used, or any free port if that one is
   * taken or not given.
   */
  readonly port?: number | undefined
  readonly defaultPort?: number | undefined
  /**
   * Whether each accepted connection gets its own connected socket on another port, instead of sharing the listening
   * one.
   */
  readonly connected: boolean
  /**
   * The maximum number of connections from one remote address.
   * @default 32
   */
  readonly perAddressMax?: number | undefined
  /**
   * The maximum number of connections from all remote addresses.
   * @default 512
   */
  readonly strangersMax?: number | undefined
  /** Called for each datagram that the rate limit drops. */
  readonly flooded?: ((address: string) => void) | undefined
  /**
   * The minimum keepalive interval, in milliseconds.
   * @default 5
   */
  readonly probeMsLeast?: number | undefined
}

/** A dialer that has proved its address. */
interface Greeted {
  readonly source: Source
  readonly atMs: number
  /** The `accept` packet, kept for retransmission while the connection is open. */
  accept: Uint8Array | null
  isOver: boolean
}

export class UdpEndpoint implements ConnectionOwner, DialOwner {
  readonly place: Place
  readonly open: DialOwner["open"]
  readonly nowMs = (): number => this.datagrams.nowMs()
  readonly after: Datagrams["after"] = (ms, run) => this.datagrams.after(ms, run)
  private readonly gate: AddressValidation
  private readonly all = new Set<UdpConnection | UdpDial>()
  /** The connections that share the listening socket, keyed by the acceptor's half of their id. */
  private readonly shared = new Map<number, UdpConnection>()
  private readonly greeted = new Map<string, Greeted>()
  private forgotAtMs = -Infinity
  private readonly limiter: AddressRateLimiter
  /** Per-address quotas on connections and on remembered cookies. */
  private readonly accepted: Quota
  private readonly remembered: Quota
  private readonly dirty = new Set<UdpConnection>()
  private readonly wakes = new Set<number>()
  private listener: ((connection: UdpConnection) => void) | null = null
  private emptied: (() => void) | null = null
  private isClosed = false
  private keys: SealingKeys | undefined
  /** The number of datagrams that were malformed, rate limited or for no known connection. */
  rejectedCount = 0
  private flushing = false

  constructor(
    readonly datagrams: Datagrams,
    private readonly options: Options,
    private readonly socket: DatagramSocket
  ) {
    this.place = { address: options.address, port: socket.place.port }
    this.gate = new AddressValidation(datagrams.mac)
    this.limiter = new AddressRateLimiter(
      strange,
      viewOf(datagrams.mac(new Uint8Array(1))).getUint32(0),
      datagrams.nowMs()
    )
    const each = options.perAddressMax ?? perAddressMax
    const strangers = options.strangersMax ?? connectionsMax
    this.accepted = new Quota({ each, strangers, here: ownMax })
    this.remembered = new Quota({ each: each * greetedPerConnection, strangers: greetedMax, here: ownGreetedMax })
    this.open = ({ id }, socket, remote) => this.begin(id, "dialer", pathOf(socket, null, remote))
  }

  // ------------------------------------------------------------------------------------------------- for its owner

  /** Encrypts all later connections, in both directions. A peer without the keys gets no connection. */
  seal(keys: SealingKeys): void {
    this.keys = keys
  }

  /**
   * Calls `listener` for each incoming connection when its first data arrives. The listener must set the connection's
   * handler synchronously, or the connection is closed.
   */
  listen(listener: (connection: UdpConnection) => void): void {
    this.listener = listener
  }

  /**
   * Dials an address. `connected` must set the connection's handler synchronously. A closed port fails the dial. There
   * is no timeout: call the returned function to cancel.
   */
  dial(to: Place, connected: (connection: UdpConnection) => void, failed: (detail: string) => void): () => void {
    if (this.isClosed) {
      failed("this endpoint is closed")
      return () => {}
    }
    const dial = new UdpDial(this, this.options.address, to, connected, failed)
    this.all.add(dial)
    return () => dial.giveUp()
  }

  /**
   * Stops accepting and destroys all connections except those that are flushing. Calls `done` when those have closed.
   */
  retire(done: () => void): void {
    this.listener = null
    this.isClosed = true
    for (const one of Array.from(this.all)) {
      if (one instanceof UdpDial) one.giveUp()
      else if (!one.isEnding) one.destroy()
    }
    if (this.all.size === 0) done()
    else this.emptied = done
  }

  close(): void {
    for (const one of Array.from(this.all)) if (one instanceof UdpConnection) one.destroy()
    this.socket.close()
  }

  // -------------------------------------------------------------------------------------------- for its connections

  flushSoon(connection: UdpConnection): void {
    this.dirty.add(connection)
    if (this.flushing) return
    this.flushing = true
    this.datagrams.soon(() => {
      this.flushing = false
      const dirty = Array.from(this.dirty)
      this.dirty.clear()
      for (const connection of dirty) {
        connection.flush()
        this.timed(connection)
      }
    })
  }

  heard(connection: UdpConnection): void {
    this.listener?.(connection)
    if (connection.handler === null) connection.destroy()
    else this.pace()
  }

  over(one: UdpConnection | UdpDial): void {
    if (!this.all.delete(one)) return
    if (one instanceof UdpConnection) this.pace()
    if (this.all.size === 0) this.emptied?.()
  }

  rejected(): void {
    this.rejectedCount += 1
  }

  /** Schedules a wake-up for the next timeout, to the millisecond. */
  timed(one: UdpConnection | UdpDial): void {
    const at = Math.ceil(one.timeoutAtMs)
    if (at === Infinity || this.wakes.has(at)) return
    // An earlier wake-up will schedule this one when it fires.
    for (const wake of this.wakes) if (wake <= at) return
    this.wakes.add(at)
    this.datagrams.after(Math.max(0, at - this.datagrams.nowMs()), () => this.wake(at))
  }

  private wake(at: number): void {
    this.wakes.delete(at)
    const nowMs = this.datagrams.nowMs()
    for (const one of Array.from(this.all)) {
      if (one.timeoutAtMs <= nowMs) one.tick()
      else this.timed(one)
    }
  }

  /** Handles a datagram from the listening socket. */
  receive(datagram: Uint8Array, from: Place): void {
    const known = this.shared.get(acceptorOf(datagram))
    const isKnown = known?.remote === nameOf(from)
    if (isKnown && known.isSealed) return known.receiveDatagram(datagram) ? undefined : this.rejected()
    if (!isKnown && !this.limiter.passes(from.address, this.datagrams.nowMs())) {
      this.options.flooded?.(from.address)
      return this.rejected()
    }
    const packet = parse(datagram)
    if (packet === null) return this.rejected()
    if (packet._tag === "hello") return this.greet(packet, from)
    if (packet._tag === "data" || packet._tag === "reset") {
      const connection = this.shared.get(packet.id.acceptor)
      if (connection !== undefined && connection.remote === nameOf(from) && connection.receive(packet)) return
      if (packet._tag === "data") this.socket.send(encode({ _tag: "reset", id: packet.id }), from)
    }
    this.rejected()
  }

  private greet({ cookie, dialer }: Extract<Packet, { _tag: "hello" }>, from: Place): void {
    const { gate, greeted, socket } = this
    const name = nameOf(from)
    const nowMs = this.datagrams.nowMs()
    if (cookie === null) {
      if (this.listener === null) return
      return socket.send(encode({ _tag: "retry", dialer, cookie: gate.issue(name, dialer, nowMs) }), from)
    }
    if (!gate.check(name, dialer, cookie, nowMs)) return this.rejected()
    const key = `${name}/${dialer}`
    const known = greeted.get(key)
    if (known !== undefined) {
      if (known.accept !== null) socket.send(known.accept, from)
      return
    }
    this.forget(nowMs)
    const source = sourceOf(from.address)
    if (this.listener === null || this.accepted.refusal(source) !== null || !this.remembered.take(source)) return
    this.accepted.take(source)
    const entry: Greeted = { source, atMs: nowMs, accept: null, isOver: false }
    greeted.set(key, entry)
    this.accept(dialer, from, entry)
  }

  /** Removes closed connections whose cookies have expired. */
  private forget(nowMs: number): void {
    if (nowMs - this.forgotAtMs < forgetEveryMs) return
    this.forgotAtMs = nowMs
    for (const [key, { atMs, isOver, source }] of this.greeted) {
      if (!isOver || nowMs - atMs <= cookieLifetimeMs) continue
      this.greeted.delete(key)
      this.remembered.giveBack(source)
    }
  }

  private accept(dialer: number, from: Place, entry: Greeted): void {
    const { options, shared, socket } = this
    let acceptor = this.datagrams.uint32()
    while (shared.has(acceptor)) acceptor = this.datagrams.uint32()
    const id = { dialer, acceptor }
    const over = () => {
      entry.isOver = true
      entry.accept = null
      this.accepted.giveBack(entry.source)
    }
    const begin = (path: Path, port: number, close: () => void): UdpConnection => {
      const closed = () => {
        close()
        over()
      }
      const connection = this.begin(id, "acceptor", { ...path, close: closed })
      entry.accept = encode({ _tag: "accept", id, port })
      socket.send(entry.accept, from)
      return connection
    }
    if (options.connected) {
      this.ownSocket(from, (own, port) => own === null ? over() : begin(own, port, own.close))
    } else shared.set(acceptor, begin(pathOf(socket, from, from), this.place.port, () => shared.delete(acceptor)))
  }

  /** Opens a socket connected to a dialer. Passes null to `done` if that fails. */
  private ownSocket(to: Place, done: (path: Path | null, port: number) => UdpConnection | void): void {
    let connection: UdpConnection | void
    const events: SocketEvents = {
      receive: (datagram) => {
        if (connection === undefined || !connection.receiveDatagram(datagram)) this.rejected()
      },
      refused: () => connection?.refused()
    }
    this.datagrams.bind({ address: this.options.address, port: 0 }, events, (own) => {
      if (own instanceof Error) return done(null, 0)
      own.connect(to, (error) => {
        if (error === null && !this.isClosed) connection = done(pathOf(own, null, to), own.place.port)
        else {
          own.close()
          done(null, 0)
        }
      })
    })
  }

  private begin(id: ConnectionId, role: "dialer" | "acceptor", path: Path): UdpConnection {
    const connection = new UdpConnection(this, new Connection({ id, role }, this.datagrams.nowMs()), path, this.keys)
    this.all.add(connection)
    this.pace()
    this.timed(connection)
    return connection
  }

  /** Lengthens the keepalive interval as connections are added, aiming at no more than 500 probes a second in total. */
  private pace(): void {
    const speaking = Array.from(this.all).filter((one) => one instanceof UdpConnection && one.speaks)
    const probeMs = Math.min(
      probeMsMost,
      Math.max(this.options.probeMsLeast ?? probeMsLeast, speaking.length * probeMsPerConnection)
    )
    for (const one of this.all) if (one instanceof UdpConnection) one.probeMs = probeMs
  }
}

const nameOf = ({ address, port }: Place): string => `${address}:${port}`

const pathOf = (socket: DatagramSocket, to: Place | null, remote: Place): Path => ({
  remote: nameOf(remote),
  ends: { here: socket.place.address, there: remote.address },
  send: (datagram) => socket.send(datagram, to),
  close: to === null ? socket.close : () => {}
})

/** Opens an endpoint until the scope closes. Closing it takes at most `lingerMs`. */
export const make = Effect.fnUntraced(function*(
  datagrams: Datagrams,
  options: Options
): Effect.fn.Return<UdpEndpoint, NodeJS.ErrnoException, Scope.Scope> {
  const at = (port: number) =>
    Effect.async<UdpEndpoint, NodeJS.ErrnoException>((resume) => {
      let endpoint: UdpEndpoint | null = null
      const events: SocketEvents = {
        receive: (datagram, from) => endpoint?.receive(datagram, from),
        refused: () => {}
      }
      datagrams.bind({ address: options.address, port }, events, (socket) => {
        if (socket instanceof Error) return resume(Effect.fail(socket))
        endpoint = new UdpEndpoint(datagrams, options, socket)
        resume(Effect.succeed(endpoint))
      })
    })
  const bound = options.port === undefined
    ? Effect.catchIf(at(options.defaultPort ?? 0), (error) => error.code === "EADDRINUSE", () => at(0))
    : at(options.port)
  return yield* Effect.acquireRelease(
    bound,
    (endpoint) =>
      Effect.zipRight(
        Effect.timeoutOption(
          Effect.interruptible(Effect.async<void>((resume) => endpoint.retire(() => resume(Effect.void)))),
          lingerMs
        ),
        Effect.sync(() => endpoint.close())
      )
  )
})
