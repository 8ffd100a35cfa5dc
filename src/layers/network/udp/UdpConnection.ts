/** Drives one `core/network/udp` connection on its socket. Synchronous; owned by a `UdpEndpoint`. */
import type { Connection, Delivery } from "../../../core/network/udp/Connection.ts"
import { type Packet, parse } from "../../../core/network/udp/Packet.ts"
import { Sealing, type SealingKeys } from "../../../core/network/udp/Sealing.ts"
import type { Ends } from "../sockets/Networks.ts"
import type { Datagrams } from "./Datagrams.ts"

/** How long a closing connection may take to flush, in milliseconds. */
export const lingerMs = 250
/** The high and low water marks for backpressure. */
const fullBytes = 64 * 1024
const drainedBytes = 16 * 1024
/**
 * The maximum datagrams sent per event loop turn. A receive buffer holds about this many from each of a few
 * connections.
 */
const burst = 64
/** After this many consecutive "port closed" errors, the peer is considered gone. */
const refusalsMax = 2

/** A connection's events. Received bytes may be views of a reused buffer, so copy them to keep them. */
export interface ConnectionHandler {
  /** The next bytes of the stream. */
  readonly receive: (chunk: Uint8Array) => void
  /** A message on the newest-wins channel. */
  readonly message: (key: number, message: Uint8Array) => void
  /** The connection is no longer full. */
  readonly drained: () => void
  /**
   * The last event. It is called once, and never after `destroy`. After `closed`, the handler must close its own end.
   */
  readonly ended: (reason: "closed" | "reset" | "silent", detail: string) => void
}

/** The route for a connection's datagrams. */
export interface Path {
  /** The remote address, for logs. */
  readonly remote: string
  readonly ends: Ends
  readonly send: (datagram: Uint8Array) => void
  readonly close: () => void
}

/** What a connection needs from its endpoint. */
export interface ConnectionOwner {
  readonly datagrams: Datagrams
  /** Calls `flush` at the end of this event loop turn. */
  readonly flushSoon: (connection: UdpConnection) => void
  /** The connection's next timeout has changed. */
  readonly timed: (connection: UdpConnection) => void
  /** An accepted connection has received its first data. The owner gives it a handler or destroys it. */
  readonly heard: (connection: UdpConnection) => void
  readonly over: (connection: UdpConnection) => void
}

const details = {
  closed: "closed by the other side",
  reset: "reset by the other side",
  silent: "timed out"
} as const

export class UdpConnection {
  handler: ConnectionHandler | null = null
  private state: "open" | "ending" | "over" = "open"
  private refusals = 0
  /** While this is true, wait for `drained` before writing more. */
  isFull = false
  private isEndReported = false
  private readonly sealing: Sealing | null
  private keyedAtMs = -Infinity

  constructor(
    private readonly owner: ConnectionOwner,
    private readonly core: Connection,
    private readonly path: Path,
    keys: SealingKeys | undefined
  ) {
    // Only a dialler speaks from the start.
    this.sealing = keys === undefined ? null : new Sealing(keys, core.id, core.speaks, path.send)
  }

  get remote(): string {
    return this.path.remote
  }

  get ends(): Ends {
    return this.path.ends
  }

  get isOver(): boolean {
    return this.state === "over"
  }

  /** Bytes that have not been sent yet, excluding retransmissions. */
  get queuedBytes(): number {
    return this.core.queuedBytes
  }

  /** When the peer was last heard, by the endpoint's clock. */
  get heardAtMs(): number {
    return Math.max(this.core.heardAtMs, this.keyedAtMs)
  }

  /** The smoothed round-trip time in milliseconds, or null before the first measurement. */
  get roundTripMs(): number | null {
    return this.core.roundTripMs
  }

  /** Whether the connection is flushing before it closes. */
  get isEnding(): boolean {
    return this.state === "ending"
  }

  /** Whether the connection is allowed to send yet. */
  get speaks(): boolean {
    return this.core.speaks
  }

  /** The keepalive interval, in milliseconds. */
  set probeMs(ms: number) {
    this.core.probeMs = ms
  }

  // ------------------------------------------------------------------------------------------------- for its handler

  /** Appends to the stream. The caller must not modify the bytes afterwards. */
  write(bytes: Uint8Array): void {
    if (this.state !== "open") return
    this.core.write(bytes)
    if (this.core.queuedBytes >= fullBytes) this.isFull = true
    this.owner.flushSoon(this)
  }

  /**
   * Sends on the newest-wins channel, replacing the previous message with that key. Returns false if it is too large.
   */
  post(key: number, message: Uint8Array): boolean {
    if (this.state !== "open" || !this.core.post(key, message)) return false
    this.owner.flushSoon(this)
    return true
  }

  /** Flushes for at most `lingerMs`, and then closes. */
  end(): void {
    if (this.state !== "open") return
    this.state = "ending"
    this.core.finish()
    this.owner.flushSoon(this)
    this.owner.datagrams.after(lingerMs, () => this.destroy())
  }

  /** Closes immediately, without notifying the handler. */
  destroy(): void {
    if (this.state === "over") return
    if (this.core.speaks) this.send(this.core.abort())
    this.close()
  }

  // ------------------------------------------------------------------------------------------------ for its endpoint

  get timeoutAtMs(): number {
    return this.state === "over" ? Infinity : this.core.timeoutAtMs
  }

  get isSealed(): boolean {
    return this.sealing !== null
  }

  /** Handles a datagram. Returns whether it belonged to this connection. */
  receiveDatagram(datagram: Uint8Array): boolean {
    const { sealing } = this
    if (this.state === "over") return true
    const wasReady = sealing?.isReady
    const plain = sealing === null ? datagram : sealing.receive(datagram)
    if (plain === "handshake") {
      if (sealing?.isReady !== wasReady) this.keyedAtMs = this.owner.datagrams.nowMs()
      return true
    }
    const packet = plain && parse(plain)
    return packet !== null && this.handle(packet)
  }

  /** Handles a packet that arrived in clear. Returns whether it belonged to this connection. */
  receive(packet: Packet): boolean {
    return this.sealing === null && this.handle(packet)
  }

  private handle(packet: Packet): boolean {
    if (this.state === "over") return true
    const { acceptor, dialer } = this.core.id
    // A duplicate or late handshake packet.
    if (packet._tag === "retry" || packet._tag === "hello") return packet.dialer === dialer
    if (packet.id.dialer !== dialer || packet.id.acceptor !== acceptor) return false
    if (packet._tag === "reset") this.deliver(this.core.reset())
    else if (packet._tag === "data") {
      const deliveries = this.core.receive(packet, this.owner.datagrams.nowMs())
      if (deliveries === null) return false
      this.refusals = 0
      if (this.handler === null) this.owner.heard(this)
      this.deliver(deliveries)
      if (this.core.isReady || this.core.isSettled || this.isFull) this.owner.flushSoon(this)
      else this.owner.timed(this)
    }
    return true
  }

  /** Call when the peer's port is reported closed. */
  refused(): void {
    if (this.state === "over") return
    this.refusals += 1
    if (this.refusals >= refusalsMax || this.state === "ending") return this.deliver(this.core.reset())
    this.core.speak()
    this.transmit(1)
  }

  tick(): void {
    this.deliver(this.core.tick(this.owner.datagrams.nowMs()))
    this.flush()
    this.owner.timed(this)
  }

  /** Sends pending datagrams, up to one burst. */
  flush(): void {
    if (this.state === "over") return
    if (!this.transmit(burst)) this.owner.flushSoon(this)
    if (this.state === "ending" && this.core.isSettled) return this.close()
    if (!this.isFull || this.core.queuedBytes >= drainedBytes) return
    this.isFull = false
    this.handler?.drained()
  }

  private send(datagram: Uint8Array): void {
    if (this.sealing === null) this.path.send(datagram)
    else this.sealing.send(datagram)
  }

  /** Sends up to `max` datagrams. Returns true if nothing is left to send. */
  private transmit(max: number): boolean {
    const nowMs = this.owner.datagrams.nowMs()
    for (let sent = 0; sent < max; sent++) {
      const datagram = this.core.transmit(nowMs)
      if (datagram === null) return true
      this.send(datagram)
    }
    return false
  }

  private deliver(deliveries: ReadonlyArray<Delivery>): void {
    for (const delivery of deliveries) {
      // The handler may have closed the connection during the previous delivery.
      if (this.isOver || this.handler === null) break
      if (delivery._tag === "bytes") this.handler.receive(delivery.bytes)
      else if (delivery._tag === "message") this.handler.message(delivery.key, delivery.bytes)
      else {
        if (this.core.isOver) this.close()
        if (this.isEndReported) return
        this.isEndReported = true
        this.handler.ended(delivery.how, details[delivery.how])
      }
    }
    if (this.core.isOver) this.close()
  }

  private close(): void {
    if (this.state === "over") return
    this.state = "over"
    this.path.close()
    this.owner.over(this)
  }
}
