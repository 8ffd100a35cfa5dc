/**
 * What the journal keeps of a deleted room. Its tombstone is an empty room that has ended, so the next room of that name
 * continues its numbers. That room replaces the tombstone, so a second row records when the deletion happened. Pure.
 */
import type { RoomState } from "../../../core/room/Room.ts"
import { digest } from "../../../core/room/SeatTokens.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import { type Clock, Count, type RoomId, type SeatId } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import type { JournalRow } from "../../../protocol/Registry.ts"
import { reservedName } from "./RoomJournal.ts"

const readVersion = bodyReader(Count)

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

export const recordNameOf = (room: RoomId): RoomId => reservedName(`rm-${digest(room).slice(0, 28)}`)

/** `version` is the registry's, which no epoch of the deleted room can exceed. */
export const recordOf = ({ epoch, room, seq, shard }: JournalRow, version: number): JournalRow => (
  { room: recordNameOf(room), shard, epoch, seq, isSnapshot: true, bytes: encodeBody(version, "msgpack") }
)

/** Whether the state is of a room that was opened before the deletion. */
export const covers = (records: ReadonlyArray<JournalRow>, { lineage: [first] }: RoomState): boolean =>
  records.some(({ bytes, seq }) => first!.seq <= seq && first!.reign.epoch <= (readVersion(bytes) ?? Infinity))
