/**
 * Each room's last states whose hashes a host and its followers have compared. When a hash differs, both sides reapply
 * the events since the previous state, each on its own machine, to find the exact event at which they diverge.
 */
import type { Event } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { after } from "../../room/Recorded.ts"
import * as Room from "../../room/Room.ts"
import type { HeldRooms } from "../RoomStore.ts"

const keptMax = 11

/** An event with the states before and after it. */
export interface AppliedEntry {
  readonly before: Room.RoomState
  readonly event: Event
  readonly state: Room.RoomState
}

export class CheckedStates {
  private readonly states = new Map<RoomId, ReadonlyArray<Room.RoomState>>()

  constructor(private readonly game: Room.AnyRules, private readonly rooms: HeldRooms) {}

  add(state: Room.RoomState): void {
    const known = this.states.get(state.room)
    if (known === undefined) {
      for (const room of this.states.keys()) if (this.rooms.get(room) === undefined) this.states.delete(room)
    }
    this.states.set(state.room, [...known?.slice(1 - keptMax) ?? [], state])
  }

  /**
   * The events after `since` and up to `upTo` that are still in memory. Compared states are returned as they were at
   * the time.
   */
  history(room: RoomId, since: number, upTo: number): ReadonlyArray<AppliedEntry> {
    const recent = this.rooms.get(room)?.recent
    const known = this.states.get(room)?.filter((state) => recent?.has(state)) ?? []
    const first = known.findLast(({ seq }) => seq <= since) ?? known[0]
    if (first === undefined) return []
    let state = first
    return recent!.after(first)!.filter(({ seq }) => seq <= upTo).map((event) => {
      const before = state
      state = known.findLast(({ seq }) => seq === event.seq) ?? after(this.game, before, event)
      return { before, event, state }
    }).filter(({ event }) => event.seq > since)
  }

  /**
   * This node's first state whose hash differs from a follower's. `hashes` are the follower's, for the last events up
   * to `upTo`.
   */
  firstOther(room: RoomId, upTo: number, hashes: ReadonlyArray<number>): Room.RoomState | undefined {
    return this.history(room, upTo - hashes.length, upTo)
      .find(({ state }) => Room.hash(state) !== hashes.at(state.seq - upTo - 1))?.state
  }
}
