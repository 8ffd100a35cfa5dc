/**
 * A reliable channel and a lossy one to one peer, over whichever path works best. Paths may be added and removed at any
 * time, and no message is lost, repeated or reordered. Times are monotonic, in milliseconds.
 */
import type { Route } from "../../../protocol/Routes.ts"
import { Ladder, Path } from "./Ladder.ts"
import { encode, type Packet, PacketKind } from "./Packets.ts"

/** The number of the last message that was sent on one path. Set it to 0 to resend. */
interface Cursor {
  sent: number
}

/**
 * Delivers messages once and in order over paths that come and go. The sender numbers its messages and keeps them until
 * they are acknowledged. Every path starts at the oldest of those, so the receiver only ever needs the next number
 * (go-back-N). Numbers are sent modulo 2^32.
 */
export class Sequence {
  /** The number of messages that have been received in order. */
  received = 0
  /** The number of messages that the peer has acknowledged. */
  acknowledged = 0
  private queuedBytes = 0
  /** `offset` is the size of all earlier messages. */
  private readonly kept: Array<{ readonly bytes: Uint8Array; readonly offset: number }> = []

  /** The size of the unacknowledged messages. */
  get keptBytes(): number {
    return this.queuedBytes - (this.kept[0]?.offset ?? this.queuedBytes)
  }

  add(bytes: Uint8Array): void {
    this.kept.push({ bytes, offset: this.queuedBytes })
    this.queuedBytes += bytes.length
  }

  /** Sends the messages that a path has not carried yet, while fewer than `windowBytes` are unacknowledged on it. */
  flush(cursor: Cursor, windowBytes: number, send: (number: number, bytes: Uint8Array) => void): void {
    for (cursor.sent = Math.max(cursor.sent, this.acknowledged);;) {
      const next = this.kept[cursor.sent - this.acknowledged]
      if (next === undefined || next.offset - this.kept[0]!.offset >= windowBytes) return
      send(++cursor.sent, next.bytes)
    }
  }

  /** Returns whether the acknowledgement is new. One of messages that were never sent is ignored. */
  acknowledge(number: number): boolean {
    const count = (number - this.acknowledged) | 0
    if (count <= 0 || count > this.kept.length) return false
    this.kept.splice(0, count)
    this.acknowledged += count
    return true
  }

  /** Only the `next` message is delivered. After a `gap`, the path has lost one. */
  accept(number: number): "next" | "copy" | "gap" {
    const ahead = (number - this.received) | 0
    if (ahead !== 1) return ahead < 1 ? "copy" : "gap"
    this.received += 1
    return "next"
  }
}

/** The unacknowledged bytes on a path through another player or a server, which have little room to queue them. */
const sharedWindowBytes = 128 * 1024
/** Such a path may drop the last message, which leaves no gap. So it resends after this long without progress. */
const resendMs = 1_500
/** The minimum interval between two reports of a gap, beyond the round trip. */
const gapEveryMs = 200
/** How long a path is avoided after the peer has said in a ping that it avoids it. */
const avoidedThereMs = 2_500

/**
 * Copies share the device's own link with the originals, so they would make a narrow one worse. A backlog above this size is
 * copied only once the chosen path has delivered none of it for a while.
 */
const bulk = { bytes: 2 * 1024, stuckMs: 300 }

const nothing = new Uint8Array(0)

export class Carrier extends Path {
  /** The number of the last message that was sent on it. */
  sent = 0
  gapAt = -Infinity
  /** Whether this side, and the peer, see a TURN server on the path. Either may be unaware of the other's. */
  readonly relayed = { here: false, there: false }

  /** `through` is the endpoint of the player or the URL of the server; null for a peer connection. */
  constructor(
    route: Route,
    readonly through: string | null,
    readonly send: (bytes: Uint8Array, isReliable: boolean) => void
  ) {
    super(route)
  }

  setRelayed(side: "here" | "there", isRelayed: boolean): void {
    this.relayed[side] = isRelayed
    if (this.through === null) this.route = this.relayed.here || this.relayed.there ? "turn" : "direct"
  }
}

export interface Receiver {
  readonly message: (bytes: Uint8Array) => void
  readonly hint: (bytes: Uint8Array) => void
}

export class Multipath {
  readonly ladder: Ladder<Carrier>
  private readonly sequence = new Sequence()
  private progressAt = 0
  /** Like `progressAt`, counting only the acknowledgements that came on the chosen path. */
  private deliveredAt = 0

  constructor(private readonly receiver: Receiver, follows: boolean, now: number, leastSlackMs = 0) {
    this.ladder = new Ladder(follows, now, leastSlackMs)
  }

  get keptBytes(): number {
    return this.sequence.keptBytes
  }

  send(bytes: Uint8Array, now: number): void {
    if (this.keptBytes === 0) this.progressAt = this.deliveredAt = now
    this.ladder.sending(now)
    this.sequence.add(bytes)
    this.flush(now)
  }

  post(bytes: Uint8Array, now: number): void {
    for (const path of this.ladder.targets(now)) this.put(path, PacketKind.hint, 0, bytes)
    this.flush(now)
  }

  receive(path: Carrier, { kind, number, payload, received }: Packet, now: number): void {
    this.ladder.heard(path, now)
    const isProgress = this.sequence.acknowledge(received)
    if (isProgress) this.progressAt = now
    if (isProgress && path === this.ladder.chosen) this.deliveredAt = now
    switch (kind) {
      case PacketKind.message:
        path.carriedAt = now
        this.onMessage(path, number, payload, now)
        break
      case PacketKind.hint:
        path.carriedAt = now
        this.receiver.hint(payload)
        break
      case PacketKind.ping:
        path.setRelayed("there", payload[0] === 1)
        if (payload[1] === 1) path.avoided.untilThere = now + avoidedThereMs
        this.put(path, PacketKind.pong, number, nothing)
        // The peer has found a path, which this side need not search for.
        if (path.isUp || this.ladder.chosen !== null) break
        if (now - path.pingedAt > Math.max(gapEveryMs / 4, this.ladder.paceMs(now))) this.ping(path, now)
        break
      case PacketKind.pong:
        this.ladder.latestMs = (Math.floor(now) - number) | 0
        if (path.route === "direct") this.ladder.patience.delayed(this.ladder.latestMs - path.shortestMs, now)
        path.answered(now - this.ladder.latestMs, now)
        if (path !== this.ladder.chosen) this.ladder.choose(now)
        return this.flush(now)
      case PacketKind.gap:
        path.sent = 0
        return this.flush(now)
    }
    if (isProgress) this.flush(now)
  }

  /** Call about ten times a second unless the ladder is calm, and whenever the paths have changed. */
  review(now: number): void {
    this.ladder.choose(now)
    for (const path of this.ladder.pings(now)) this.ping(path, now)
    if (this.keptBytes > 0 && now - this.progressAt > resendMs + 2 * (this.ladder.chosen?.rttMs ?? 0)) {
      this.progressAt = now
      for (const path of this.ladder.paths) if (path.through !== null && path.heardAt > now - resendMs) path.sent = 0
    }
    this.flush(now)
  }

  ping(path: Carrier, now: number): void {
    path.pingedAt = now
    path.waitingSince ??= now
    this.put(
      path,
      PacketKind.ping,
      Math.floor(now),
      Uint8Array.of(Number(path.relayed.here), Number(now < path.avoided.until))
    )
  }

  private onMessage(path: Carrier, number: number, payload: Uint8Array, now: number): void {
    const verdict = this.sequence.accept(number)
    if (verdict === "next") return this.receiver.message(payload)
    if (verdict === "copy" || now - path.gapAt < gapEveryMs + (path.rttMs ?? 0)) return
    path.gapAt = now
    this.put(path, PacketKind.gap, 0, nothing)
  }

  private flush(now: number): void {
    if (this.keptBytes === 0) return
    const { chosen } = this.ladder
    const isMoving = chosen !== null && now - this.deliveredAt < bulk.stuckMs + (chosen.rttMs ?? 0)
    for (const path of isMoving && this.keptBytes > bulk.bytes ? [chosen] : this.ladder.targets(now)) {
      const windowBytes = path.through === null ? Infinity : sharedWindowBytes
      this.sequence.flush(path, windowBytes, (number, bytes) => this.put(path, PacketKind.message, number, bytes))
    }
  }

  private put(path: Carrier, kind: PacketKind, number: number, payload: Uint8Array): void {
    path.send(encode({ kind, number, received: this.sequence.received, payload }), kind === PacketKind.message)
  }
}
