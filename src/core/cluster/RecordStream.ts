/**
 * Only a room's owner runs its moves. The storage, the standby and the gateways get their results as records: a whole state,
 * or its difference from the receiver's previous record, which is its base. Plain ticks travel as log entries, and leave the
 * base as it is.
 */
import { type Event, RoomSnapshot } from "../../protocol/Event.ts"
import { bodyBytesMax, decodeBody, encodeBody, FrameError } from "../../protocol/Frame.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { LogEvents } from "../../protocol/Replication.ts"
import type { RulesId } from "../../protocol/RulesId.ts"
import { decoder } from "../../protocol/Validation.ts"
import { Copier } from "../data/Copier.ts"
import * as Difference from "../data/Difference.ts"
import { isSame } from "../host/RulesId.ts"
import { hasConsequences } from "../room/Durability.ts"
import type { RoomState } from "../room/Room.ts"

/** Whether a peer with the owner's rules may apply these events itself. */
export const arePlain = (before: RoomState, events: ReadonlyArray<Event>, after: RoomState): boolean =>
  events.every(({ _tag }) => _tag === "tick" || _tag === "reigned") && !hasConsequences(before, after)

/** Whether a standby or gateway with these rules may apply the events. Otherwise it needs records. */
export const areOrderedBy = (
  own: RulesId,
  logs: ReadonlyArray<LogEvents>,
  stateOf: (room: RoomId) => RoomState | null | undefined
): boolean =>
  logs.every(({ events, room }) =>
    isSame(own, stateOf(room)?.rules ?? own)
    && events.every((event) => event._tag !== "reigned" || isSame(own, event.rules ?? own))
  )

/** A larger difference saves little, and might not fit into a message. */
const differenceBytesMax = bodyBytesMax / 4

/** The records of one room in one epoch, for each of their receivers. */
export class RecordWriter<Receiver> {
  private readonly copier: Copier
  private readonly copies = new WeakMap<RoomState, RoomState>()
  private readonly bases = new Map<Receiver, RoomState>()
  /** Most receivers have the same base, and so get the same difference. */
  private last: { readonly base: RoomState; readonly next: RoomState; readonly bytes: Uint8Array } | null = null

  /** Set `mayChangeInPlace` if a rule gets the state itself, so that a mistake in it is stored like any other result. */
  constructor(mayChangeInPlace: boolean) {
    this.copier = new Copier(!mayChangeInPlace)
  }

  /** The state to send whole. It becomes the receiver's base. */
  whole(to: Receiver, state: RoomState): RoomState {
    const copy = this.copies.get(state) ?? this.copier.copy(state)
    this.copies.set(state, copy)
    this.bases.set(to, copy)
    return copy
  }

  /** Null if the receiver has to get the state `whole`. */
  difference(to: Receiver, state: RoomState): Uint8Array | null {
    const base = this.bases.get(to)
    if (base === undefined) return null
    const next = this.whole(to, state)
    if (this.last?.base !== base || this.last.next !== next) {
      const difference = Difference.between(base, next)
      if (difference === undefined) return null
      this.last = { base, next, bytes: encodeBody([base.seq, difference], "msgpack") }
    }
    return this.last.bytes.length > differenceBytesMax ? null : this.last.bytes
  }

  /** A difference if possible, and otherwise the whole state. */
  record(to: Receiver, state: RoomState): Uint8Array {
    return this.difference(to, state) ?? encodeBody(this.whole(to, state), "msgpack")
  }

  forget(to: Receiver): void {
    this.bases.delete(to)
  }
}

const decodeState = decoder(RoomSnapshot)

/**
 * The state after these records, or null if one is damaged or does not follow the one before it. The game's own state is not
 * validated. `base` stays as it is.
 */
export const stateAfter = (base: RoomState | null, records: ReadonlyArray<Uint8Array>): RoomState | null => {
  let state: unknown = base
  try {
    for (const bytes of records) {
      const record = decodeBody(bytes)
      if (!Array.isArray(record)) state = record
      else if (record[0] !== (state as Partial<RoomState> | null)?.seq) return null
      else state = Difference.applied(state, record[1], base === null)
    }
  } catch (thrown) {
    if (thrown instanceof FrameError || thrown instanceof Difference.Misfit) return null
    throw thrown
  }
  const decoded = decodeState(state)
  return decoded._tag === "Right" ? decoded.right : null
}

/** A peer's end of the records. The states that it returns are copies, so the game's code cannot reach a base. */
export class RecordReader {
  private readonly rooms = new Map<RoomId, { readonly copier: Copier; base: RoomState }>()

  whole(base: RoomState): RoomState {
    const known = this.rooms.get(base.room) ?? { copier: new Copier(true), base }
    known.base = base
    this.rooms.set(base.room, known)
    return known.copier.copy(base)
  }

  baseOf(room: RoomId): RoomState | null {
    return this.rooms.get(room)?.base ?? null
  }

  /** Null unless the record follows the room's base. */
  read(room: RoomId, record: Uint8Array): RoomState | null {
    const state = stateAfter(this.baseOf(room), [record])
    return state?.room === room ? this.whole(state) : null
  }

  forget(room: RoomId): void {
    this.rooms.delete(room)
  }
}
