/**
 * Reads the rows that runners up to 0.4.0 have left. Those have no state records, so any event can follow a room's last
 * snapshot. `StoredRoomSweep` converts each room by appending a snapshot, in one write.
 */
import type { RoomState } from "../core/room/Room.ts"
import { type JournalRow, movedEpoch } from "../protocol/Registry.ts"
import { formerRulesAdvice } from "./FormerRules.ts"

/** `record` is the last snapshot as it was stored. */
export const isLegacyRecord = (record: RoomState | string): boolean =>
  typeof record !== "string" && record.rules === undefined

/** Why rules other than this version's cannot continue these old rows, or null if they can. */
export const gapIn = (rows: ReadonlyArray<JournalRow>, version: number): string | null =>
  rows.findLast(({ epoch }) => epoch !== movedEpoch)?.isSnapshot === true
    ? null
    : `an earlier release of hostless has left events that only the rules of that time can apply. `
      + formerRulesAdvice(version)
