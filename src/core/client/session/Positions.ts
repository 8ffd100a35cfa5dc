/**
 * Play can be undone while its player is away, and the node that the player returns to may never have had it. So a client
 * stores how far it has seen a room's log, and compares that with the first view of its next session.
 */
import type { ReignMarks } from "../../../protocol/ReignMarks.ts"
import { equals } from "../../../protocol/SameReign.ts"
import type { StoredPosition } from "../../../protocol/StoredPosition.ts"
import { continues, divergedTicks, type Position } from "./Views.ts"

/** Holds one room's position. Writes must survive the client's process once they return. */
export interface PositionStore {
  readonly read: () => StoredPosition | null
  readonly write: (position: StoredPosition | null) => void
}

/** What a client saw of a room in an earlier session. */
export interface Played extends StoredPosition {
  /** Whether an unrelated room may have this name by now, without any fault. */
  readonly mayBeGone?: boolean
}

export const positionOf = ({ clock, lineage, seq }: Position): Position => ({ clock, lineage, seq })

export const playedOf = (stored: StoredPosition | null, dateMs: number): Played | undefined =>
  stored === null ? undefined : { ...stored, mayBeGone: dateMs >= (stored.untilMs ?? Infinity) }

const isRefounded = ({ foundedMs }: Played, presentMs: number | undefined): boolean =>
  foundedMs !== undefined && presentMs !== undefined && foundedMs !== presentMs

/** Whether the view may come from a node that has yet to catch up with that play. */
export const isBehind = (played: Played, view: Position, foundedMs?: number): boolean => {
  if (isRefounded(played, foundedMs)) return false
  const oldest = played.lineage[0]!
  const precedes = view.seq < oldest.seq && view.lineage.at(-1)!.reign.epoch <= oldest.reign.epoch
  return !played.mayBeGone && view.seq < played.seq && (precedes || continues(view, played))
}

/** How many ticks of that play the view's history lacks, or null if it shows no loss. */
export const lostTicks = (played: Played, view: Position, foundedMs?: number): number | null => {
  if (isRefounded(played, foundedMs)) return played.mayBeGone ? null : played.clock
  const isRelated = played.lineage.some(({ reign, seq }) =>
    view.lineage.some((entry) => entry.seq === seq && equals(entry.reign, reign))
  )
  return isRelated || !played.mayBeGone ? divergedTicks(played, view) ?? played.unreportedTicks ?? null : null
}

/** How many of the ticks that a client has `seen` are lost, if the room's log has other events in one of their reigns. */
export const forkedTicks = (seen: Played, known: ReignMarks, now: ReignMarks): number | null => {
  if (known.seed !== now.seed && seen.mayBeGone) return null
  const forked = known.marks.find(([reign, , , nonce]) =>
    now.marks.some(([other, seq, , its]) =>
      other === reign && seq <= seen.seq && (known.seed !== now.seed || (its !== nonce && its * nonce > 0))
    )
  )
  // A room that was restored from a backup begins a reign in the middle of that play, perhaps under the same name.
  const restored = now.marks.find(([reign, seq]) =>
    known.marks.some(([other]) => other === reign) && seq > seen.lineage[0]!.seq && seq <= seen.seq &&
    seen.lineage.every((entry) => entry.seq !== seq)
  )
  const first = forked ?? restored
  return first === undefined ? null : Math.max(0, seen.clock - first[2])
}
