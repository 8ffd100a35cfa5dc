/**
 * One end of a connection over UDP, without I/O. Times are passed in as monotonic milliseconds. It has two channels:
 * - the stream: reliable, ordered bytes, using sequence numbers, selective NACKs and an adaptive retransmission
 *   timeout;
 * - newest-wins: the latest message per key, which may supersede earlier ones.
 *
 * It sends at least one packet every `probeMs`, so that a closed port and a lost final packet are both detected
 * quickly.
 *
 * After each call of `receive`, `tick`, `write`, `post` or `finish`, call `transmit` until it returns null. Call `tick`
 * at `timeoutAtMs`.
 */
import { ackRangesIn, ChunkWriter, type Content, parse } from "./Chunks.ts"
import { CongestionWindow } from "./CongestionWindow.ts"
import { Flight, type Sent } from "./Flight.ts"
import { NewestReceiver, NewestSender } from "./Newest.ts"
import { chunksBytesMax, type ConnectionId, type DataPacket, encode, encodeData } from "./Packet.ts"
import { Receipts } from "./Receipts.ts"
import { RoundTrip } from "./RoundTrip.ts"
import { StreamReceiver, StreamSender } from "./Stream.ts"

export interface Options {
  readonly id: ConnectionId
  readonly role: "dialer" | "acceptor"
  /**
   * The maximum interval between packets.
   * @default 10
   */
  readonly probeMs?: number
}

/** The result of a datagram or timer. `bytes` may share the datagram's memory. */
export type Delivery =
  | { readonly _tag: "bytes"; readonly bytes: Uint8Array }
  | { readonly _tag: "message"; readonly key: number; readonly bytes: Uint8Array }
  /**
   * The last delivery. `closed`: the peer finished its stream. `reset`: the peer is gone. `silent`: nothing arrived for
   * `idleMs`.
   */
  | { readonly _tag: "ended"; readonly how: "closed" | "reset" | "silent" }

/** The idle timeout. `firstMs` applies instead until the first datagram arrives. */
export const idleMs = 12_000
export const firstMs = 3_000
/** After `quietMs` of silence from the peer, probes slow down to one per `quietProbeMs`. */
const quietMs = 1_000
const quietProbeMs = 100
/** A timer this late means that this end was paused. It then waits this long for the datagrams that have piled up. */
const stalledMs = 1_000
/** The minimum delay of the tail loss probe, which reveals whether the last packet arrived. */
const tailMs = 2
/** The number of packets resent on a retransmission timeout. */
const probePackets = 2

export class Connection {
  readonly id: ConnectionId
  private readonly stream = new StreamSender()
  private readonly incoming = new StreamReceiver()
  private readonly newest = new NewestSender()
  private readonly newestIncoming = new NewestReceiver()
  private readonly receipts = new Receipts()
  private readonly flight = new Flight()
  private readonly roundTrip = new RoundTrip()
  private readonly window = new CongestionWindow()
  private readonly writer = new ChunkWriter(chunksBytesMax)
  /** The maximum interval between packets. */
  probeMs: number
  isOver = false
  private heard = false
  /** Whether this end may send. An acceptor waits for the dialler's first data packet. */
  speaks: boolean
  /** When the last datagram arrived, or this end was created. */
  heardAtMs: number
  /** When the next keepalive probe is due. */
  private probeAtMs: number
  /** When the tail loss probe is due, unless the last packet is acknowledged first. */
  private tailAtMs = Infinity
  /** The number of consecutive timeouts. */
  private backoff = 0
  /** The number of packets that may exceed the window after a timeout. */
  private spare = 0
  private limited = false
  /** `ackDue`: the peer is waiting for an ack. `ackNews`: any packet has arrived since the last ack. */
  private ackDue = false
  private ackNews = false

  constructor({ id, probeMs = 10, role }: Options, nowMs: number) {
    this.id = id
    this.speaks = role === "dialer"
    this.probeMs = probeMs
    this.heardAtMs = nowMs
    this.probeAtMs = nowMs
  }

  /** Whether the stream has been finished here and the peer has acknowledged all of it. */
  get isSettled(): boolean {
    return this.stream.isSettled
  }

  /** Whether `transmit` may have something to send before the next time-out. */
  get isReady(): boolean {
    return this.ackDue || this.stream.ready || this.newest.ready
  }

  /** The stream bytes that have not been sent yet. */
  get queuedBytes(): number {
    return this.stream.queuedBytes
  }

  /** The smoothed round trip in milliseconds, or null before it was measured. */
  get roundTripMs(): number | null {
    return this.roundTrip.smoothedMs
  }

  // ------------------------------------------------------------------------------------------------------- sending

  /** Appends to the stream. Do not modify the bytes afterwards. The caller must limit `queuedBytes`. */
  write(bytes: Uint8Array): void {
    this.stream.write(bytes)
  }

  /** Sends a newest-wins message, superseding the key's previous one. Returns false if it is too large. */
  post(key: number, message: Uint8Array): boolean {
    return this.newest.post(key, message)
  }

  /** Forces the next `transmit` to return a datagram, even with nothing to send. */
  speak(): void {
    this.probeAtMs = -Infinity
  }

  finish(): void {
    this.stream.finish()
  }

  /** Closes the connection immediately. Returns the reset datagram to send to the peer. */
  abort(): Uint8Array {
    this.isOver = true
    return encode({ _tag: "reset", id: this.id })
  }

  // -------------------------------------------------------------------------------------------------- from the wire

  /** Handles a data packet for this connection. Returns null, and changes nothing, if its chunks are malformed. */
  receive(packet: DataPacket, nowMs: number): ReadonlyArray<Delivery> | null {
    const chunks = parse(packet.body)
    if (chunks === null) return null
    if (this.isOver || !this.receipts.note(packet.number, packet.awaited, nowMs)) return []
    this.heard = this.speaks = true
    this.heardAtMs = nowMs
    // The route works again, so reset the backoff and retransmit without delay.
    this.backoff = 0
    this.ackNews = true
    if (this.receipts.gapped) this.ackDue = true
    const deliveries: Array<Delivery> = []
    for (const chunk of chunks) {
      if (chunk._tag === "ack") {
        const { overtaken, received, sampleMs } = this.flight.acked(chunk, nowMs)
        if (sampleMs !== null) this.roundTrip.sample(sampleMs)
        if (overtaken) this.roundTrip.overtaken()
        this.stream.trim(chunk.next)
        for (const packet of received) this.notifySenders("settle", packet)
        this.seeLosses(nowMs, received)
        continue
      }
      this.ackDue = true
      if (chunk._tag === "fragment") {
        const message = this.newestIncoming.receive(chunk)
        if (message !== null) deliveries.push({ _tag: "message", key: chunk.key, bytes: message })
        continue
      }
      const wasEnded = this.incoming.isEnded
      for (const bytes of this.incoming.receive(chunk)) deliveries.push({ _tag: "bytes", bytes })
      if (this.incoming.isEnded && !wasEnded) deliveries.push({ _tag: "ended", how: "closed" })
    }
    return deliveries
  }

  /** Handles a reset for this connection, or the peer's port being closed. */
  reset(): ReadonlyArray<Delivery> {
    return this.end("reset")
  }

  tick(nowMs: number): ReadonlyArray<Delivery> {
    if (this.isOver) return []
    if (nowMs - this.timeoutAtMs > stalledMs) {
      this.heardAtMs = Math.max(this.heardAtMs, nowMs - this.silenceMsMax + stalledMs)
    }
    if (nowMs - this.heardAtMs >= this.silenceMsMax) return this.end("silent")
    this.seeLosses(nowMs, [])
    if (nowMs >= this.retransmitAtMs) {
      this.backoff += 1
      this.spare = probePackets
      this.flight.lastAtMs = nowMs
      for (const packet of this.flight.oldest(probePackets)) this.notifySenders("lose", packet)
    }
    return []
  }

  /** When `tick` must be called next. */
  get timeoutAtMs(): number {
    if (this.isOver) return Infinity
    const idleAtMs = this.heardAtMs + this.silenceMsMax
    if (!this.speaks) return idleAtMs
    return Math.min(idleAtMs, this.speakAtMs, this.retransmitAtMs, this.flight.lostAt(this.roundTrip.reorderingMs))
  }

  /** The next datagram to be sent now, or null. */
  transmit(nowMs: number): Uint8Array | null {
    if (this.isOver || !this.speaks) return null
    const contents = this.contents()
    if (contents.length === 0 && !this.ackDue && nowMs < this.speakAtMs) return null
    if (this.receipts.any && (this.ackNews || contents.length === 0)) {
      const ranges = ackRangesIn(this.writer.room)
      if (ranges >= 0) {
        this.writer.ack(this.receipts.ack(this.incoming.next, ranges, nowMs))
        this.ackDue = false
        this.ackNews = false
      }
    }
    const { awaited, next } = this.flight
    const datagram = encodeData(this.id, next, awaited, this.writer.take())
    this.flight.record(contents, nowMs)
    this.tailAtMs = contents.length === 0 ? Infinity : nowMs + Math.max(tailMs, (this.roundTripMs ?? this.probeMs) / 2)
    this.probeAtMs = nowMs + (nowMs - this.heardAtMs > quietMs ? Math.max(this.probeMs, quietProbeMs) : this.probeMs)
    return datagram
  }

  private get silenceMsMax(): number {
    return this.heard ? idleMs : firstMs
  }

  /** When a packet must be sent even if there is no data. */
  private get speakAtMs(): number {
    return this.flight.size === 0 ? this.probeAtMs : Math.min(this.probeAtMs, this.tailAtMs)
  }

  private get retransmitAtMs(): number {
    return this.flight.size === 0 ? Infinity : this.flight.lastAtMs + this.roundTrip.timeoutMs(this.backoff)
  }

  /**
   * Fills a packet as far as the window allows: first retransmissions, then newest-wins messages, then new stream data.
   */
  private contents(): ReadonlyArray<Content> {
    const contents: Array<Content> = []
    const ready = this.stream.ready || this.newest.ready
    const open = this.flight.size < this.window.size
    this.limited = ready && !open
    if (!ready) return contents
    if (!open && this.spare === 0) return contents
    if (!open) this.spare -= 1
    const { newest, stream, writer } = this
    for (;;) {
      const content = (stream.hasLost ? stream.take(writer.room) : null) ?? newest.take(writer.room)
        ?? stream.take(writer.room)
      if (content === null) return contents
      writer.content(content)
      contents.push(content)
    }
  }

  private seeLosses(nowMs: number, received: ReadonlyArray<Sent>): void {
    const lost = this.flight.lost(this.roundTrip.reorderingMs, nowMs)
    if (lost.length + received.length === 0) return
    for (const packet of lost) this.notifySenders("lose", packet)
    this.window.settled({
      received: received.length,
      lost: lost.length,
      newest: [...received, ...lost].reduce((newest, { number }) => Math.max(newest, number), 0),
      next: this.flight.next,
      limited: this.limited
    })
  }

  /** Reports a packet's contents to their channels as acknowledged or lost. */
  private notifySenders(what: "settle" | "lose", { contents }: Sent): void {
    for (const content of contents) {
      if (content._tag === "segment") this.stream[what](content)
      else this.newest[what](content)
    }
  }

  private end(how: "reset" | "silent"): ReadonlyArray<Delivery> {
    if (this.isOver) return []
    this.isOver = true
    return [{ _tag: "ended", how }]
  }
}
