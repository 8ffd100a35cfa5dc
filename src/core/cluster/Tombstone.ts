/** What a storage keeps of a deleted room: an empty room that has ended, so the next room of that name continues its numbers. */
import type { Clock, SeatId } from "../../protocol/Ids.ts"
import type { RoomState } from "../room/Room.ts"

export const tombstoneOf = (
  end: Required<Pick<RoomState, "reign" | "room" | "rules" | "seed" | "seq">>
): RoomState => ({
  ...end,
  clock: 0 as Clock,
  lineage: [{ reign: end.reign, seq: end.seq, clock: 0 as Clock }],
  options: null,
  ended: true,
  why: "closed",
  nextSeat: 1 as SeatId,
  seats: [],
  match: null,
  game: null
})

export const isTombstone = (state: RoomState | null): boolean =>
  state?.ended === true && state.game === null && state.seq === state.lineage[0]!.seq
