/**
 * Reads the rows that runners up to 0.4.0 have left. Those have no state records, so any event can follow a room's last
 * snapshot. `StoredRoomSweep` converts each room by appending a snapshot, in one write.
 */
import type { RoomState } from "../core/room/Room.ts"
import { type JournalRow, movedEpoch } from "../protocol/Registry.ts"
import { formerRulesAdvice } from "./FormerRules.ts"

/** What a room's rows mean to their reader, whichever release has written them. */
export interface RowFacts {
  /** The rows do not name their rules, so nothing shows whether the room is related to another version's. */
  readonly hasInferredRules: boolean
  /** Moves may follow the last record. Only the rules that ordered them can apply them. */
  readonly needsSnapshot: boolean
  /** Why other rules cannot continue from the last record, or null if they can. */
  readonly gap: string | null
}

/** `record` is the last snapshot as it was stored. */
export const factsOf = (rows: ReadonlyArray<JournalRow>, record: RoomState | string, version: number): RowFacts => {
  if (typeof record === "string" || record.rules !== undefined) {
    return { hasInferredRules: false, needsSnapshot: false, gap: null }
  }
  const gap = rows.findLast(({ epoch }) => epoch !== movedEpoch)?.isSnapshot === true
    ? null
    : `an earlier release of hostless has left events that only the rules of that time can apply. `
      + formerRulesAdvice(version)
  return { hasInferredRules: true, needsSnapshot: !rows.at(-1)!.isSnapshot, gap }
}
