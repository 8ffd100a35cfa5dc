/** How far a tab's copy of the match goes, whether that is a journal or a checkpoint. */
import { Schema } from "effect"
import { Count, countMax } from "./Ids.ts"
import { compare as compareReigns, ref, ReignRef } from "./Reign.ts"

/** The newest reign in any room's log, and the number of events in all logs, including those that have ended. */
export const MatchPosition = Schema.Struct({ reign: ReignRef, events: Count })
export type MatchPosition = typeof MatchPosition.Type

/** Positive if `a` is newer: by reign, then by events. Null stands for no match, and is the oldest. */
export const comparePositions = (a: MatchPosition | null, b: MatchPosition | null): number =>
  a === null || b === null
    ? Number(a !== null) - Number(b !== null)
    : compareReigns(a.reign, b.reign) || a.events - b.events

/** The position of these rooms or heads. Null if there are none. */
export const positionOf = (
  logs: ReadonlyArray<{ readonly reign: ReignRef; readonly seq: number }>
): MatchPosition | null =>
  logs.length === 0 ? null : {
    reign: ref(logs.map(({ reign }) => reign).reduce((a, b) => compareReigns(a, b) < 0 ? b : a)),
    events: Math.min(countMax, logs.reduce((sum, { seq }) => sum + seq, 0))
  }
