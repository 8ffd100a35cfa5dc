/**
 * Keeps a recent state of each room, and the events since. States and events are immutable, so a tape only refers to them.
 * It has two halves, and drops the older one when the newer one is full.
 */
import type { Event, RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import { appendEvent, type PackedRecording } from "../../protocol/Recording.ts"
import { isErasure } from "../backend/Record.ts"
import { Stretch } from "./Stretch.ts"

export type History = Pick<PackedRecording, "events" | "from">

/** A half is full at this weight, which is about 50 actions or 250 inputs. */
const weightMax = 24 * 1024
/** Ticks without inputs take no memory, but take time to run again. A half has 1,024, or more if they change nothing. */
const [busyTickWeight, idleTickWeight] = [weightMax / 1_024, 1]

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
    const [tape, branch] = [this.endingAt(state), state && this.branches.get(state)]
    if (branch) return extended(this.historyOf(branch[0]), branch[1])
    if (tape === null) return { from: state, events: [] }
    return { from: (tape.older ?? tape.newer).from, events: [...tape.older?.events() ?? [], ...tape.newer.events()] }
  }

  private endingAt(state: RoomState | null): Tape | null {
    const tape = state && this.tapes.get(state.lineage)
    return tape && tape.last!.seq === state.seq && tape.last!.game === state.game ? tape : null
  }
}
