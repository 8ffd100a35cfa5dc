/** Reads the rooms in a storage's journals without their rules. */
import { Stream } from "effect"
import type { RoomState } from "../../../core/room/Room.ts"
import type { JournalRow } from "../../../protocol/Registry.ts"
import { hasMoved, isReserved, lastRecord } from "../rooms/RoomJournal.ts"

/** Each room's last record, or null if that cannot be read. */
export const statesIn = <E>(
  journals: Stream.Stream<ReadonlyArray<JournalRow>, E>
): Stream.Stream<RoomState | null, E> =>
  Stream.mapConcat(journals, (rows) => {
    if (rows[0] === undefined || isReserved(rows[0].room) || hasMoved(rows)) return []
    const state = lastRecord(rows)
    return [typeof state === "string" ? null : state]
  })
