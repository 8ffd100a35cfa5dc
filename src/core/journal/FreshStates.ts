/**
 * A newer version of a game cannot apply an older one's events, and a tab never gets to stop cleanly. So a tab's log
 * repeats the states of its rooms: in the same write as any event other than a tick, and a few times a second otherwise.
 */
import type { Record } from "./Records.ts"
import { type Held, recordsOf } from "./WriteAhead.ts"

const everyMs = 250
/** Large states are repeated less often. */
const bytesPerMsMax = 64

const checkpoint: Record = { _tag: "checkpoint", onlyTicksFollow: true }

const isTicks = (record: Record): boolean =>
  record._tag === "runs" && record.runs.every(({ events }) => events.every(({ _tag }) => _tag === "tick"))

export class FreshStates {
  private dueAtMs = 0
  private rooms = 0

  /** The records to add to the write of `records`, after which the log holds `held`. */
  after(records: ReadonlyArray<Record>, held: Held, nowMs: number): ReadonlyArray<Record> {
    // A tick ends its room if the rules throw.
    const hasEnded = held.rooms.length < this.rooms
    this.rooms = held.rooms.length
    return nowMs < this.dueAtMs && !hasEnded && records.every(isTicks) ? [] : [...recordsOf(held), checkpoint]
  }

  written(bytes: number, nowMs: number): void {
    this.dueAtMs = nowMs + Math.max(everyMs, bytes / bytesPerMsMax)
  }

  /** The records that begin a file, with the promise that only ticks follow them. */
  marked(records: ReadonlyArray<Record>): ReadonlyArray<Record> {
    return records.map((record) => record._tag === "checkpoint" ? checkpoint : record)
  }
}
