/** The next room of a name replaces its tombstone, so a second row of the journal records when the deletion happened. Pure. */
import type { RoomState } from "../../../core/room/Room.ts"
import { digest } from "../../../core/room/SeatTokens.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import { Count, type RoomId } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import type { JournalRow } from "../../../protocol/Registry.ts"
import { reservedName } from "../rooms/RoomJournal.ts"

const readVersion = bodyReader(Count)

export const recordNameOf = (room: RoomId): RoomId => reservedName(`rm-${digest(room).slice(0, 28)}`)

/** `version` is the registry's, which no epoch of the deleted room can exceed. */
export const recordOf = ({ epoch, room, seq, shard }: JournalRow, version: number): JournalRow => (
  { room: recordNameOf(room), shard, epoch, seq, isSnapshot: true, bytes: encodeBody(version, "msgpack") }
)

/** Whether the state is of a room that was opened before the deletion. */
export const covers = (records: ReadonlyArray<JournalRow>, { lineage: [first] }: RoomState): boolean =>
  records.some(({ bytes, seq }) => first!.seq <= seq && first!.reign.epoch <= (readVersion(bytes) ?? Infinity))
