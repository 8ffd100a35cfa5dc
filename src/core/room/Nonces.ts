/**
 * Two copies of a data directory can host the same epoch under the same id. Their logs then have equal lineages but
 * different events, so each reign begins with a random number that tells them apart. Rooms that were stored before 0.4.0
 * lack these numbers, so a missing one proves nothing.
 */
import { type EventOf, lineageMax, type RoomSnapshot } from "../../protocol/Event.ts"
import type { Clock } from "../../protocol/Ids.ts"
import { equals, type ReignRef } from "../../protocol/Reign.ts"
import type { ReignMarks } from "../../protocol/ReignMarks.ts"
import { lineageShownMax } from "../../protocol/View.ts"
import { hash } from "../data/StateHash.ts"

/** The state with the event's nonce, if it has one. */
export const recorded = (state: RoomSnapshot, { nonce, seq }: EventOf<"reigned">): RoomSnapshot =>
  nonce === undefined ? state : { ...state, nonces: [...state.nonces ?? [], [seq, nonce] as const].slice(-lineageMax) }

export const of = ({ lineage, nonces }: RoomSnapshot, reign: ReignRef): number | undefined => {
  const first = lineage.findLast((entry) => equals(entry.reign, reign))?.seq
  return nonces?.find(([seq]) => seq === first)?.[1]
}

/** Whether another log, in which this reign has this nonce, is known to have other events in it. */
export const differs = (state: RoomSnapshot, reign: ReignRef, nonce: number | undefined): boolean =>
  nonce !== undefined && (of(state, reign) ?? nonce) !== nonce

/** The clock at the start of the first reign that the two logs have with different nonces, or null. */
export const forkedAt = (a: RoomSnapshot, b: RoomSnapshot): Clock | null =>
  a.nonces === b.nonces ? null : a.lineage.find(({ reign }) => differs(b, reign, of(a, reign)))?.clock ?? null

export const marksOf = (state: RoomSnapshot): ReignMarks => ({
  seed: state.seed,
  marks: state.lineage.slice(-lineageShownMax)
    .map(({ clock, reign, seq }) => [hash([reign.epoch, reign.host]), seq, clock, of(state, reign) ?? 0])
})
