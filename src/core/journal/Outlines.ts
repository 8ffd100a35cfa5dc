/** What a write-ahead log says about its rooms even if their states or their rules are unusable. */
import type { Event, Head, RoomSnapshot } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { PlainRecord } from "../../protocol/Journal.ts"
import type { Run } from "../codec/Logs.ts"
import { headOf } from "../RoomStore.ts"

export interface Outline {
  readonly head: Head
  /** False if nobody has played in the room, or if it has ended. */
  readonly hasMatch: boolean
  /** Why its last snapshot cannot be used. */
  readonly problem?: string
}

export const outlineOf = (state: RoomSnapshot): Outline => (
  { head: headOf(state), hasMatch: state.nextSeat > 1 && !state.ended }
)

/** Only the room's name was stored, so any copy of it is good enough. */
export const unstored = (room: RoomId): Outline => ({
  head: { room, seq: 0, reign: { epoch: 0, host: "00000000-0000-0000-0000-000000000000" } } as Head,
  hasMatch: true,
  problem: "its state was too large to be stored, or not plain data"
})

const advanced = ({ hasMatch, head, ...rest }: Outline, event: Event): Outline => ({
  ...rest,
  head: { ...head, seq: event.seq, ...(event._tag === "reigned" && { reign: event.reign }) },
  hasMatch: event._tag !== "ended" && (hasMatch || event._tag === "seated" || event._tag === "actions")
})

/** The parts of a `Records.Record` that matter here. */
type Record =
  | PlainRecord
  | { readonly _tag: "runs"; readonly runs: ReadonlyArray<Run> }
  | { readonly _tag: "unreadable"; readonly room: RoomId; readonly outline?: Outline }
  | { readonly _tag: "segment" }

/** Each room as of its last record. */
export const outlinesIn = (records: ReadonlyArray<Record>): ReadonlyMap<RoomId, Outline> => {
  const rooms = new Map<RoomId, Outline>()
  for (const record of records) {
    if (record._tag === "snapshot") rooms.set(record.state.room, outlineOf(record.state))
    if (record._tag === "end") rooms.delete(record.head.room)
    if (record._tag === "unreadable") {
      rooms.set(record.room, record.outline ?? rooms.get(record.room) ?? unstored(record.room))
    }
    for (const { events, room } of record._tag === "runs" ? record.runs : []) {
      const known = rooms.get(room)
      if (known?.head.seq === events[0]!.seq - 1) rooms.set(room, events.reduce(advanced, known))
    }
  }
  return rooms
}
