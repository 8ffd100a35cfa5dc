/** The state records that a host sends to one follower with other rules, and how that follower reads them. */
import type { Event, RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import {
  applyRecord,
  decodeState,
  encodeState,
  needsRecord,
  recordLagMaxMs,
  recordOf,
  type StateRecord
} from "../../room/StateRecords.ts"

export interface Demand {
  /** The events that the host has just ordered in the room. */
  readonly events: ReadonlyArray<Event>
  /** Set if clients wait for this follower: how much of the room it has acknowledged. */
  readonly held: number | null
  readonly nowMs: number
}

export class RecordFeed {
  private readonly sent = new Map<
    RoomId,
    { readonly state: RoomState; readonly bytes?: Uint8Array; readonly atMs: number }
  >()

  /** The follower has been sent a snapshot, and may lack the last record. */
  reset(state: RoomState, nowMs: number): void {
    this.sent.set(state.room, { state, atMs: nowMs })
  }

  /** Plain ticks go out twice a second, or as fast as the follower stores them if clients wait for it. */
  isDue(state: RoomState, { events, held, nowMs }: Demand): boolean {
    const last = this.sent.get(state.room)
    if (last === undefined || last.state === state) return last === undefined
    return events.some((event) => needsRecord(last.state, event, state)) || nowMs - last.atMs >= recordLagMaxMs / 2
      || (held !== null && held >= last.state.seq)
  }

  /** Null if the state cannot be encoded. */
  next(state: RoomState, nowMs: number): StateRecord | null {
    try {
      const base = this.sent.get(state.room)?.bytes
      const bytes = encodeState(state)
      this.sent.set(state.room, { state, bytes, atMs: nowMs })
      return recordOf(base, bytes)
    } catch {
      return null
    }
  }

  keepOnly(has: (room: RoomId) => boolean): void {
    for (const room of this.sent.keys()) if (!has(room)) this.sent.delete(room)
  }
}

export class RecordReader {
  /** Each record's bytes last as long as the state that they gave. */
  private readonly bases = new WeakMap<RoomState, Uint8Array>()

  /** Null if the record does not follow the room's present state. */
  read(present: RoomState | undefined, record: StateRecord): RoomState | null {
    const bytes = applyRecord(present && this.bases.get(present), record)
    const state = bytes && decodeState(bytes)
    if (state !== null) this.bases.set(state, bytes!)
    return state
  }
}
