/** Both ends of a connection's reliable stream. */
import { ackReserveBytes, contentOverheadBytes, type Segment } from "./Chunks.ts"
import { chunksBytesMax } from "./Packet.ts"

/** The receiver of the reliable stream. It delivers each segment's bytes exactly once, in order. */
export class StreamReceiver {
  /** Segments that arrived out of order, at most `streamWindow`. */
  private readonly early = new Map<number, Segment>()
  /** The seq of the first segment that is missing. */
  next = 0
  /** Whether all of the stream was received. */
  isEnded = false

  /** Returns the bytes that can now be delivered, in order. The first array may share the segment's memory. */
  receive(segment: Segment): ReadonlyArray<Uint8Array> {
    const { seq } = segment
    if (this.isEnded || seq < this.next || seq >= this.next + streamWindow) return []
    if (seq > this.next) {
      // Copy the bytes, because a view would retain the whole datagram.
      if (!this.early.has(seq)) this.early.set(seq, { ...segment, bytes: segment.bytes.slice() })
      return []
    }
    const bytes: Array<Uint8Array> = []
    let ready: Segment | undefined = segment
    while (ready !== undefined) {
      if (ready.bytes.length > 0) bytes.push(ready.bytes)
      this.next += 1
      if (ready.last) {
        this.isEnded = true
        this.early.clear()
        break
      }
      ready = this.early.get(this.next)
      this.early.delete(this.next)
    }
    return bytes
  }
}

/** The maximum number of segments in flight from the first missing one, which is also the receiver's reorder buffer. */
export const streamWindow = 256

export const segmentBytesMax = chunksBytesMax - ackReserveBytes - contentOverheadBytes.segment
/** The smallest new segment worth fitting into the rest of a packet. */
const segmentBytesLeast = 64

const nothing = new Uint8Array(0)

/**
 * The sender of the reliable stream. It splits bytes into numbered segments and keeps each until it is acknowledged.
 */
export class StreamSender {
  /** The data not yet put into segments. It starts at byte `head` of entry `first`. */
  private readonly queue: Array<Uint8Array> = []
  private first = 0
  private head = 0
  /** The number of bytes that have not been sent yet. */
  queuedBytes = 0
  /** The sent but unacknowledged segments, by seq. */
  private readonly kept = new Map<number, Segment>()
  /** The segments that need resending, lowest first. */
  private readonly lost: Array<Segment> = []
  private nextSeq = 0
  /** The receiver has all segments below this number. */
  private trimmed = 0
  private state: "open" | "finishing" | "finished" = "open"

  /** Whether there is something to send now. */
  get ready(): boolean {
    return this.hasLost || this.hasNew
  }

  /** Whether something has to be sent again. */
  get hasLost(): boolean {
    return this.lost.length > 0
  }

  /** Whether the receiver has acknowledged the whole stream, including its end. */
  get isSettled(): boolean {
    return this.state === "finished" && this.kept.size === 0
  }

  private get hasNew(): boolean {
    return this.nextSeq - this.trimmed < streamWindow && (this.queuedBytes > 0 || this.state === "finishing")
  }

  /** Queues bytes, which must not be modified afterwards. The caller must limit `queuedBytes`. */
  write(bytes: Uint8Array): void {
    if (this.state !== "open" || bytes.length === 0) return
    this.queue.push(bytes)
    this.queuedBytes += bytes.length
  }

  /** Ends the stream after the data already written. */
  finish(): void {
    if (this.state === "open") this.state = "finishing"
  }

  /** Takes the next segment that fits in `room` bytes, including its header. Retransmissions come first. */
  take(room: number): Segment | null {
    const space = Math.min(room - contentOverheadBytes.segment, segmentBytesMax)
    const lost = this.lost[0]
    if (lost !== undefined) return lost.bytes.length <= space ? this.lost.shift()! : null
    if (!this.hasNew || space < Math.min(this.queuedBytes, segmentBytesLeast)) return null
    const bytes = this.cut(Math.min(space, this.queuedBytes))
    const last = this.state === "finishing" && this.queuedBytes === 0
    if (last) this.state = "finished"
    const segment: Segment = { _tag: "segment", seq: this.nextSeq++, last, bytes }
    this.kept.set(segment.seq, segment)
    return segment
  }

  /** Records that a segment was acknowledged. */
  settle(segment: Segment): void {
    this.kept.delete(segment.seq)
    const at = this.lost.indexOf(segment)
    if (at >= 0) this.lost.splice(at, 1)
  }

  /** Queues a lost segment for resending, unless it has arrived since. */
  lose(segment: Segment): void {
    if (!this.kept.has(segment.seq)) return
    const { lost } = this
    let i = lost.length
    while (i > 0 && lost[i - 1]!.seq > segment.seq) i--
    if (lost[i - 1] !== segment) lost.splice(i, 0, segment)
  }

  /** Discards all segments before `next`, which the receiver has. Ignored if that includes segments never sent. */
  trim(next: number): void {
    if (next <= this.trimmed || next > this.nextSeq) return
    for (let seq = this.trimmed; seq < next; seq++) this.kept.delete(seq)
    this.trimmed = next
    while (this.lost.length > 0 && this.lost[0]!.seq < next) this.lost.shift()
  }

  private cut(size: number): Uint8Array {
    const first = this.queue[this.first]
    this.queuedBytes -= size
    if (first !== undefined && first.length - this.head >= size) {
      const bytes = first.subarray(this.head, this.head + size)
      this.advance(size, first)
      return bytes
    }
    const bytes = new Uint8Array(size)
    for (let at = 0; at < size;) {
      const from = this.queue[this.first]!
      const part = from.subarray(this.head, this.head + size - at)
      bytes.set(part, at)
      at += part.length
      this.advance(part.length, from)
    }
    return bytes
  }

  private advance(bytes: number, of: Uint8Array): void {
    this.head += bytes
    if (this.head < of.length) return
    this.head = 0
    this.queue[this.first++] = nothing
    // Remove consumed entries in batches, because `shift` is linear in the array's length.
    if (this.first < 64 && this.first < this.queue.length) return
    this.queue.splice(0, this.first)
    this.first = 0
  }
}
