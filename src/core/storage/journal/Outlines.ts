/** What a write-ahead log says about its rooms even if their states or their rules are unusable. */
import type { Event, Head, RoomSnapshot } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { headOf } from "../../replication/RoomStore.ts"

export interface Outline {
  readonly head: Head
  /** False if nobody has played in the room, or if it has ended. */
  readonly hasMatch: boolean
  /** Why its last snapshot cannot be used. */
  readonly problem?: string
}

export const outlineOf = (state: RoomSnapshot): Outline => (
  { head: headOf(state), hasMatch: (state.nextSeat > 1 || state.backend !== undefined) && !state.ended }
)

/** Only the room's name was stored, so any copy of it is good enough. */
export const unstored = (room: RoomId): Outline => ({
  head: { room, seq: 0, reign: { epoch: 0, host: "00000000-0000-0000-0000-000000000000" } } as Head,
  hasMatch: true,
  problem: "its state was too large to be stored, or not plain data"
})

export const advanced = ({ hasMatch, head, ...rest }: Outline, event: Event): Outline => ({
  ...rest,
  head: { ...head, seq: event.seq, ...(event._tag === "reigned" && { reign: event.reign }) },
  hasMatch: event._tag !== "ended" && (hasMatch || event._tag === "seated" || event._tag === "actions")
})
