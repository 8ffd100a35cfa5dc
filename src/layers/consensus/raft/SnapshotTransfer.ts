/**
 * Transfers snapshots in parts, because frames are limited in size. Each follower has at most one window of parts in
 * flight and assembles one snapshot at a time. Parts arrive in order or not at all, and are resent from the first
 * missing one (go-back-N).
 */
import type { Snapshot } from "../../../core/raft/Entry.ts"
import type { MessageOf } from "../../../core/raft/Message.ts"
import { joined } from "../../../protocol/Bytes.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { partBytesMax, type SnapshotPart, type SnapshotReceived } from "../../../protocol/Raft.ts"
import { partOf } from "./RaftWire.ts"

/** Maximum unacknowledged parts per snapshot. */
const windowParts = 4

interface Sending {
  readonly term: number
  readonly snapshot: Snapshot
  /** Bytes that the follower has acknowledged. */
  received: number
  /** Offset of the next part to send. */
  next: number
  /** Offsets of the unacknowledged parts, in sending order. */
  inFlight: ReadonlyArray<number>
  /** Ticks since the last acknowledgement, and the timeout after which the parts in flight count as lost. */
  quietTicks: number
  patienceTicks: number
}

/** The leader's side of a transfer. */
export class SnapshotSending {
  private readonly byPeer = new Map<PeerId, Sending>()

  /** `patienceTicksMax` is the longest retransmission timeout. */
  constructor(
    private readonly send: (to: PeerId, part: SnapshotPart) => void,
    private readonly patienceTicksMax: number
  ) {}

  /** Starts a transfer, or resumes it if the same snapshot is already being sent. */
  begin(to: PeerId, { snapshot, term }: MessageOf<"snapshot">): void {
    const before = this.byPeer.get(to)
    const isSame = before?.snapshot.index === snapshot.index && before.snapshot.term === snapshot.term
    const received = isSame ? before.received : 0
    const sending = {
      term,
      snapshot,
      received,
      next: received,
      inFlight: [],
      quietTicks: 0,
      patienceTicks: this.patienceTicksMax
    }
    this.byPeer.set(to, sending)
    this.fill(to, sending)
  }

  /** Handles an acknowledgement and returns whether the follower made progress. */
  answered(from: PeerId, { index, of, offset, received }: SnapshotReceived): boolean {
    const sending = this.byPeer.get(from)
    if (sending?.snapshot.index !== index || sending.snapshot.term !== of) return false
    const hasProgressed = received > sending.received
    sending.received = received
    // A moving average of the time that it takes to acknowledge a window.
    sending.patienceTicks = (3 * sending.patienceTicks + (windowParts + 1) * (sending.quietTicks + 1)) / 4
    sending.quietTicks = 0
    sending.inFlight = sending.inFlight.slice(sending.inFlight.indexOf(offset) + 1)
    if (received >= sending.snapshot.data.length) {
      this.byPeer.delete(from)
      return true
    }
    // Either an earlier part was lost, or the follower already had more than the leader knew.
    if (!sending.inFlight.includes(received) && received !== sending.next) {
      sending.next = received
      sending.inFlight = []
    }
    this.fill(from, sending)
    return hasProgressed
  }

  tick(): void {
    for (const [to, sending] of this.byPeer) {
      if (++sending.quietTicks < sending.patienceTicks) continue
      sending.quietTicks = 0
      sending.patienceTicks = Math.min(2 * sending.patienceTicks, this.patienceTicksMax)
      sending.next = sending.received
      sending.inFlight = []
      this.fill(to, sending)
    }
  }

  /** Cancels the transfer to a peer whose link has closed. */
  forget(peer: PeerId): void {
    this.byPeer.delete(peer)
  }

  clear(): void {
    this.byPeer.clear()
  }

  private fill(to: PeerId, sending: Sending): void {
    const { snapshot, term } = sending
    // An empty snapshot still takes one part.
    const end = Math.max(snapshot.data.length, 1)
    while (sending.inFlight.length < windowParts && sending.next < end) {
      this.send(to, partOf(term, snapshot, sending.next, partBytesMax))
      sending.inFlight = [...sending.inFlight, sending.next]
      sending.next = Math.min(end, sending.next + partBytesMax)
    }
  }
}

/** The follower's side of a transfer. */
export class SnapshotReceiving {
  private from: PeerId | null = null
  private first: SnapshotPart | null = null
  private parts: Array<Uint8Array> = []
  private bytes = 0

  /** Returns the bytes received so far, and the snapshot once it is complete. Out-of-order parts are ignored. */
  take(from: PeerId, part: SnapshotPart): { readonly received: number; readonly whole: MessageOf<"snapshot"> | null } {
    const { bytes, configuration, index, of, offset, term, total } = part
    if (this.from !== from || this.first?.index !== index || this.first.of !== of) {
      if (offset !== 0) return { received: 0, whole: null }
      this.forget()
      this.from = from
      this.first = part
    }
    const isNext = offset === this.bytes && (bytes.length > 0 || total === 0) && offset + bytes.length <= total
    if (!isNext) return { received: this.bytes, whole: null }
    this.parts.push(bytes)
    this.bytes += bytes.length
    if (this.bytes < total) return { received: this.bytes, whole: null }
    const data = joined(this.parts)
    this.parts = []
    return { received: total, whole: { _tag: "snapshot", term, snapshot: { index, term: of, configuration, data } } }
  }

  /** Discards the partial snapshot if it comes from `peer`. */
  forget(peer = this.from): void {
    if (this.from !== peer) return
    this.from = null
    this.first = null
    this.parts = []
    this.bytes = 0
  }
}
