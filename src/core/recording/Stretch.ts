/** A state and the events since. Ticks are taken apart, because their many small arrays would burden the garbage collector. */
import type { AppliedInput, Event, RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { Seq } from "../../protocol/Ids.ts"
import { weightOf } from "../codec/Weight.ts"

/** An input's seat and number, and its share of the tick. */
const inputWeight = 48

export class Stretch {
  weight = 0
  /** A positive number stands for that many ticks without inputs, and a negative one for a tick with that many inputs. */
  private readonly entries: Array<Event | number> = []
  /** The seat, number and value of each input. */
  private readonly inputs: Array<unknown> = []
  /** The ticks without inputs after the last entry. */
  private emptyTicks = 0

  constructor(readonly from: RoomState | null) {}

  add(event: Event, emptyTickWeight: number): void {
    if (event._tag === "tick" && event.inputs.length === 0) {
      this.emptyTicks++
      this.weight += emptyTickWeight
      return
    }
    const { entries, inputs } = this
    if (this.emptyTicks > 0) entries.push(this.emptyTicks)
    this.emptyTicks = 0
    if (event._tag !== "tick") {
      entries.push(event)
      this.weight += weightOf(event)
      return
    }
    entries.push(-event.inputs.length)
    for (const input of event.inputs) {
      inputs.push(input[0], input[1], input[2])
      this.weight += inputWeight + weightOf(input[2])
    }
  }

  /** As a recording packs them. */
  events(): ReadonlyArray<Event | number> {
    let [seq, at]: [number, number] = [this.from?.seq ?? 0, 0]
    const nextInput = (): AppliedInput => this.inputs.slice(at, at += 3) as unknown as AppliedInput
    const entries = this.emptyTicks === 0 ? this.entries : [...this.entries, this.emptyTicks]
    return entries.map((entry) => {
      seq = typeof entry === "number" ? seq + Math.max(1, entry) : entry.seq
      return typeof entry !== "number" || entry > 0
        ? entry
        : { _tag: "tick", seq: seq as Seq, inputs: Array.from({ length: -entry }, nextInput) }
    })
  }
}
