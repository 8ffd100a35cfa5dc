/** Consecutive events of one room, collected for writing to disk. */
import type { Event } from "../../../protocol/Event.ts"
import type { Seq } from "../../../protocol/Ids.ts"
import { eventsPerFrameMax } from "../../../protocol/Replication.ts"
import { isIdle } from "../../data/codec/Events.ts"
import { eventsWeightMax, weightOfEvent } from "../../data/codec/Weight.ts"
import { hashEvery, hashOf } from "../../room/Recorded.ts"
import type { RoomState } from "../../room/Room.ts"

export class EventBatch {
  /** The state after the last event. */
  to: RoomState
  readonly hashes: Array<number> = []
  /** Whether the history that ends with this batch was replaced by another one. */
  isUndone = false
  /** Whether it may only be written together with a record of `to`. */
  needsRecord = false
  /** Whether it has events other than plain ticks. */
  hasMoves = false
  /** False if the states between `from` and `to` are unknown, so that `hashes` is incomplete. */
  hasHashes = true
  /** An upper bound on the size of the events in bytes. */
  weight = 0
  /**
   * Idle ticks are left out. They are the majority, and with hundreds of rooms would keep the garbage collector busy.
   */
  private readonly busy: Array<Event> = []

  /**
   * `from` is the state before the first event. `isNew` means that it does not continue the room's previous batch.
   */
  constructor(readonly from: RoomState, readonly isNew: boolean) {
    this.to = from
  }

  /** The stored events between two state records. */
  static between(from: RoomState, events: ReadonlyArray<Event>, to: RoomState): EventBatch {
    const batch = new EventBatch(from, false)
    batch.hasHashes = false
    for (const event of events) batch.push(event, to)
    return batch
  }

  get length(): number {
    return this.to.seq - this.from.seq
  }

  /** Whether only the clock has advanced. */
  get isIdle(): boolean {
    return this.busy.length === 0 && this.to.game === this.from.game
  }

  /** Whether it is only a snapshot, which the next one makes unnecessary. */
  get isReplaceable(): boolean {
    return this.length === 0 && !this.isUndone && !this.to.ended
  }

  get events(): ReadonlyArray<Event> {
    const events: Array<Event> = []
    for (let seq = this.from.seq + 1 as Seq, at = 0; seq <= this.to.seq; seq++) {
      events.push(this.busy[at]?.seq === seq ? this.busy[at++]! : { _tag: "tick", inputs: [], seq })
    }
    return events
  }

  /** Whether `events` more events of this weight fit. */
  takes(events: number, weight = 0): boolean {
    return this.length + events <= eventsPerFrameMax && this.weight + weight <= eventsWeightMax
  }

  push(event: Event, state: RoomState): void {
    if (event.seq % hashEvery === 0 && this.hasHashes) this.hashes.push(hashOf(state))
    if (!isIdle(event)) {
      this.busy.push(event)
      this.weight += weightOfEvent(event)
    }
    this.to = state
  }

  /** Appends the next batch if it continues this one and fits. */
  absorbs(next: EventBatch): boolean {
    if (next.isNew || !this.takes(next.length, next.weight)) return false
    for (const event of next.busy) this.busy.push(event)
    for (const hash of next.hashes) this.hashes.push(hash)
    this.hasHashes &&= next.hasHashes
    this.to = next.to
    this.weight += next.weight
    this.isUndone = next.isUndone
    return true
  }
}
