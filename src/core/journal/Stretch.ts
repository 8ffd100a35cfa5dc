/** Events of one room that follow one another, while they are gathered for a disk. */
import type { Event } from "../../protocol/Event.ts"
import type { Seq } from "../../protocol/Ids.ts"
import { eventsPerFrameMax } from "../../protocol/Replication.ts"
import { isIdle } from "../codec/Events.ts"
import type { RoomState } from "../Room.ts"
import { hashEvery, hashOf } from "./Recorded.ts"

export class Stretch {
  /** The state after the last event. */
  to: RoomState
  readonly hashes: Array<number> = []
  /** All but idle ticks, which are most: hundreds of rooms would keep the garbage collector busy with them. */
  private readonly busy: Array<Event> = []

  /** `from`: the state before the first event. `isNew`: it does not go on from the room's stretch before. */
  constructor(readonly from: RoomState, readonly isNew: boolean) {
    this.to = from
  }

  get length(): number {
    return this.to.seq - this.from.seq
  }

  /** Whether nothing but time has passed. */
  get isIdle(): boolean {
    return this.busy.length === 0 && this.to.game === this.from.game
  }

  get events(): ReadonlyArray<Event> {
    const events: Array<Event> = []
    for (let seq = this.from.seq + 1 as Seq, at = 0; seq <= this.to.seq; seq++) {
      events.push(this.busy[at]?.seq === seq ? this.busy[at++]! : { _tag: "tick", inputs: [], seq })
    }
    return events
  }

  /** Whether so many more events fit. */
  takes(events: number): boolean {
    return this.length + events <= eventsPerFrameMax
  }

  push(event: Event, state: RoomState): void {
    if (!isIdle(event)) this.busy.push(event)
    if (event.seq % hashEvery === 0) this.hashes.push(hashOf(state))
    this.to = state
  }

  /** Takes in the next stretch, if that goes on from here and fits. */
  absorbs(next: Stretch): boolean {
    if (next.isNew || !this.takes(next.length)) return false
    for (const event of next.busy) this.busy.push(event)
    for (const hash of next.hashes) this.hashes.push(hash)
    this.to = next.to
    return true
  }
}
