/**
 * A ring buffer of a room's latest events, for followers that missed some. A follower that needs older ones gets a
 * snapshot.
 */
import type { Event, EventOf } from "../protocol/Event.ts"
import { decodeBody, encodeBody } from "../protocol/Frame.ts"
import type { Seq } from "../protocol/Ids.ts"
import type { ReignRef } from "../protocol/Reign.ts"
import { equals } from "../protocol/Reign.ts"

/** The end of a log: the number of its last event and the reign that ordered it. */
export interface End {
  readonly seq: Seq
  readonly reign: ReignRef
}

/** Ticks whose inputs encode to more than this are stored unpacked. */
const packedBytesMax = 2_048

/** Packs a tick's inputs into a string with one character per byte. Returns null if there are no inputs. */
const packed = (event: EventOf<"tick">): EventOf<"tick"> | string | null => {
  if (event.inputs.length === 0) return null
  const bytes = encodeBody(event.inputs, "msgpack")
  return bytes.length > packedBytesMax ? event : String.fromCharCode(...bytes)
}

const tickOf = (seq: Seq, inputs: string | null): EventOf<"tick"> => ({
  _tag: "tick",
  seq,
  inputs: inputs === null
    ? []
    : decodeBody(Uint8Array.from(inputs, (byte) => byte.charCodeAt(0))) as EventOf<"tick">["inputs"]
})

export class RecentEvents {
  /**
   * Indexed by event number. A tick is stored as its packed inputs, or null if it has none. Hundreds of rooms hold
   * hundreds of thousands of ticks, and as objects those would cost more in garbage collection than the game itself.
   */
  private readonly ring: Array<Event | string | null>
  private newest: Seq = 0 as Seq
  private count = 0
  /** The first event of each reign, oldest first. */
  private reigns: Array<End> = []
  /** The position just before the oldest stored event, if known. */
  private base: End | null = null

  /** `max` is the number of events to keep, at least 1. */
  constructor(readonly max: number) {
    this.ring = new Array<Event | string | null>(max).fill(null)
  }

  /** Appends an event. If it does not directly follow the newest one, the buffer is cleared first. */
  push(event: Event, reign: ReignRef): void {
    if (event.seq !== this.newest + 1) this.reset(null)
    if (this.count === this.max) this.forgetOldest()
    this.count++
    this.ring[event.seq % this.max] = event._tag === "tick" ? packed(event) : event
    this.newest = event.seq
    const last = this.reigns.at(-1)
    if (last === undefined || !equals(last.reign, reign)) this.reigns.push({ seq: event.seq, reign })
  }

  /** Clears the buffer. The next event pushed follows `end`. */
  reset(end: End | null): void {
    this.ring.fill(null)
    this.count = 0
    this.reigns = []
    this.base = end
    this.newest = end?.seq ?? (0 as Seq)
  }

  /**
   * All events after `head`. Returns null if they are no longer stored, or if `head` is not in this log because that
   * event belongs to a different reign.
   */
  after(head: End): ReadonlyArray<Event> | null {
    return this.has(head) ? this.from(head.seq) : null
  }

  /** Whether `after(head)` would return events rather than null. */
  has(head: End): boolean {
    return equals(this.base?.seq === head.seq ? this.base.reign : this.reignOf(head.seq), head.reign)
  }

  private get oldest(): number {
    return this.newest - this.count + 1
  }

  private forgetOldest(): void {
    const seq = this.oldest as Seq
    while (this.reigns.length > 1 && this.reigns[1]!.seq <= seq) this.reigns.shift()
    this.base = { seq, reign: this.reigns[0]!.reign }
    this.count--
  }

  private reignOf(seq: Seq): ReignRef | null {
    if (seq < this.oldest || seq > this.newest) return null
    return this.reigns.findLast((reign) => reign.seq <= seq)?.reign ?? null
  }

  private from(seq: Seq): ReadonlyArray<Event> {
    const events: Array<Event> = []
    for (let at = seq + 1; at <= this.newest; at++) {
      const kept = this.ring[at % this.max] ?? null
      events.push(kept === null || typeof kept === "string" ? tickOf(at as Seq, kept) : kept)
    }
    return events
  }
}
