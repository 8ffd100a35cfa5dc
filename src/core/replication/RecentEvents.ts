/**
 * A room's latest events, for followers that missed some. A follower that needs older ones gets a
 * snapshot.
 */
import type { Event, EventOf } from "../../protocol/Event.ts"
import { decodeBody, encodeBody } from "../../protocol/Frame.ts"
import type { Seq } from "../../protocol/Ids.ts"
import type { ReignRef } from "../../protocol/Reign.ts"
import { equals } from "../../protocol/Reign.ts"

/** The end of a log: the number of its last event and the reign that ordered it. */
export interface End {
  readonly seq: Seq
  readonly reign: ReignRef
}

/** Ticks whose inputs encode to more than this are stored unpacked. */
const packedBytesMax = 2_048
/** Old events are dropped in batches. */
const forgetEvery = 32

/** Packs a tick's inputs into a string with one character per byte. */
const packed = (event: EventOf<"tick">): EventOf<"tick"> | string => {
  const bytes = encodeBody(event.inputs, "msgpack")
  return bytes.length > packedBytesMax ? event : Reflect.apply(String.fromCharCode, null, bytes)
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
   * The events other than empty ticks, oldest first, and their numbers. A tick is stored as its packed inputs. Hundreds of
   * rooms hold hundreds of thousands of ticks, and as objects those would cost more in garbage collection than the game.
   */
  private events: Array<Event | string> = []
  private seqs: Array<number> = []
  private newest = 0
  /** The first event of each reign, oldest first, and the latest reign. */
  private reigns: Array<End> = []
  private reign: ReignRef | null = null
  /** The position at the last reset, if known. */
  private base: End | null = null

  /** `max` is the number of events to keep, at least 1. */
  constructor(readonly max: number) {}

  /** Appends an event. If it does not directly follow the newest one, the buffer is cleared first. */
  push(event: Event, reign: ReignRef): void {
    const { seq } = event
    if (seq !== this.newest + 1) this.reset(null)
    this.newest = seq
    if (reign !== this.reign && !equals(reign, this.reign)) this.reigns.push({ seq, reign })
    this.reign = reign
    if (event._tag !== "tick" || event.inputs.length > 0) {
      this.events.push(event._tag === "tick" ? packed(event) : event)
      this.seqs.push(seq)
    }
    if (seq % forgetEvery === 0) this.forgetOld()
  }

  /** Clears the buffer. The next event pushed follows `end`. */
  reset(end: End | null): void {
    this.events = []
    this.seqs = []
    this.reigns = []
    this.reign = null
    this.base = end
    this.newest = end?.seq ?? 0
  }

  /**
   * All events after `head`. Returns null if they are no longer stored, or if `head` is not in this log because that
   * event belongs to a different reign.
   */
  after(head: End): ReadonlyArray<Event> | null {
    return this.has(head) ? this.from(head.seq) : null
  }

  /** Whether `after(head)` would return events rather than null. */
  has({ reign, seq }: End): boolean {
    if (seq < this.newest - this.max || seq > this.newest) return false
    const known = this.base?.seq === seq ? this.base : this.reigns.findLast((one) => one.seq <= seq)
    return known !== undefined && equals(known.reign, reign)
  }

  private forgetOld(): void {
    const lastOld = this.newest - this.max
    let count = 0
    while (count < this.seqs.length && this.seqs[count]! <= lastOld) count++
    this.events.splice(0, count)
    this.seqs.splice(0, count)
    while (this.reigns.length > 1 && this.reigns[1]!.seq <= lastOld) this.reigns.shift()
  }

  private from(after: Seq): ReadonlyArray<Event> {
    const events: Array<Event> = []
    let at = this.seqs.findIndex((seq) => seq > after)
    for (let seq = after + 1; seq <= this.newest; seq++) {
      const kept = this.seqs[at] === seq ? this.events[at++]! : null
      events.push(kept === null || typeof kept === "string" ? tickOf(seq as Seq, kept) : kept)
    }
    return events
  }
}
