/**
 * Keeps a recent state of each room, and the events since. States and events are immutable, so a tape only refers to them.
 * It has two halves, and drops the older one when the newer one is full.
 */
import type { AppliedInput, Event, RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { Seq } from "../../../protocol/Ids.ts"
import { appendEvent, type PackedRecording } from "../../../protocol/Recording.ts"
import { weightOf } from "../../data/codec/Weight.ts"
import { isErasure } from "../../room/BackendRecord.ts"

/** An input's seat and number, and its share of the tick. */
const inputWeight = 48

/** A state and the events since. Ticks are taken apart, because their many small arrays would burden the garbage collector. */
class Stretch {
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
    let seq: number = this.from?.seq ?? 0
    let at = 0
    const nextInput = (): AppliedInput => {
      at += 3
      return this.inputs.slice(at - 3, at) as unknown as AppliedInput
    }
    const entries = this.emptyTicks === 0 ? this.entries : [...this.entries, this.emptyTicks]
    return entries.map((entry) => {
      seq = typeof entry === "number" ? seq + Math.max(1, entry) : entry.seq
      return typeof entry !== "number" || entry > 0
        ? entry
        : { _tag: "tick", seq: seq as Seq, inputs: Array.from({ length: -entry }, nextInput) }
    })
  }
}

export type History = Pick<PackedRecording, "events" | "from">

/** A half is full at this weight, which is about 50 actions or 250 inputs. */
const weightMax = 24 * 1024
/** Ticks without inputs take no memory, but take time to run again. A half has 1,024, or more if they change nothing. */
const busyTickWeight = weightMax / 1_024
const idleTickWeight = 1

interface Tape {
  older: Stretch | null
  newer: Stretch
  last: RoomState | null
}

export const extended = ({ events, from }: History, more: ReadonlyArray<Event>): History => {
  const all = [...events]
  for (const event of more) appendEvent(all, event)
  return { from, events: all }
}

export class Tapes {
  /** A room's states share their lineage, so a tape leaves the memory with its room, however that room goes. */
  private readonly tapes = new WeakMap<RoomState["lineage"], Tape>()
  private readonly branches = new WeakMap<RoomState, readonly [RoomState | null, ReadonlyArray<Event>]>()

  /** These events have led from `before` to `after`. If the tape does not end at `before`, it begins again there. */
  append(before: RoomState | null, events: ReadonlyArray<Event>, after: RoomState): void {
    const known = this.endingAt(before)
    const tape = known ?? { older: null, newer: new Stretch(before), last: null }
    if (known === null || after.lineage !== before!.lineage) this.tapes.set(after.lineage, tape)
    tape.last = after
    const { newer } = tape
    const tickWeight = after.game === before?.game ? idleTickWeight : busyTickWeight
    for (const event of events) newer.add(event, tickWeight)
    // A suspended room has saved its history, and that of an erased account has to go.
    const keepsHistory = after.suspended === undefined && !events.some(isErasure)
    if (newer.weight < weightMax && keepsHistory) return
    // One large event, such as an import, must not stay in memory.
    tape.older = keepsHistory && newer.weight < 2 * weightMax ? newer : null
    tape.newer = new Stretch(after)
  }

  /** Like `append`, for events that may never enter the log. */
  branch(before: RoomState | null, events: ReadonlyArray<Event>, after: RoomState | null): void {
    if (after !== null && after !== before) this.branches.set(after, [before, events])
  }

  /** The history that ends at this state. It has no events if none are known. */
  historyOf(state: RoomState | null): History {
    const tape = this.endingAt(state)
    const branch = state && this.branches.get(state)
    if (branch) return extended(this.historyOf(branch[0]), branch[1])
    if (tape === null) return { from: state, events: [] }
    return { from: (tape.older ?? tape.newer).from, events: [...tape.older?.events() ?? [], ...tape.newer.events()] }
  }

  private endingAt(state: RoomState | null): Tape | null {
    const tape = state && this.tapes.get(state.lineage)
    return tape && tape.last!.seq === state.seq && tape.last!.game === state.game ? tape : null
  }
}
