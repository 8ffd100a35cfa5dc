/** A seat's match actions (see `Match.due`), which are resent until the view shows them. */
import type { SeatId } from "../../../protocol/Ids.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import type { RoomView } from "../../../protocol/View.ts"
import { isEqual } from "../../data/StateHash.ts"
import * as Match from "../../room/Match.ts"

/** The resend interval for an action that the view does not show yet. */
export const actEveryMs = 150

export interface Acts {
  /** Whether the player wants the next match to begin. */
  readonly wants: boolean
  readonly round: number
  /** The options that the player saw when getting ready. Null until the first view. */
  readonly options: RoomOptions | null
  readonly actedAtMs: number
}

export const initial: Acts = { wants: false, round: 0, options: null, actedAtMs: -Infinity }

/** Sets whether the player is ready, and makes the action due immediately. */
export const want = (acts: Acts, wants: boolean): Acts => ({ ...acts, wants, actedAtMs: -Infinity })

/** Processes a newer view. Readiness is reset when a new round begins, and when the options change. */
export const viewed = (acts: Acts, { match, options = {} }: RoomView): Acts => {
  if (match === null) return acts
  const isSame = match.round === acts.round && isEqual(options, acts.options ?? options)
  return isSame && acts.options !== null ? acts : { ...acts, round: match.round, options, wants: acts.wants && isSame }
}

/** The action to send now, or null. */
export const due = (
  acts: Acts,
  { match }: RoomView,
  seat: SeatId,
  nowMs: number
): readonly [acts: Acts, due: ReturnType<typeof Match.due>] => {
  const due = match === null || nowMs - acts.actedAtMs < actEveryMs ? null : Match.due(match, seat, acts.wants)
  return due === null ? [acts, null] : [{ ...acts, actedAtMs: nowMs }, due]
}
