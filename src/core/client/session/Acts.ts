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
  /** The revision of the player's party when they got ready. Null until a view has shown one. */
  readonly revision: number | null
  /** The number of seats in that party. */
  readonly partySize: number
  /** Set from the player's "ready" until a view shows it. */
  readonly isUnconfirmed: boolean
  /** Set from the player's own "not ready" until they are ready again. */
  readonly hasDeclined: boolean
  /** Set if they declined before any view had the countdown of the room's first match, until that match is being played. */
  readonly isCancelling: boolean
  /** Whether a view has shown that the room's match was cancelled. */
  readonly isCancelled: boolean
  readonly actedAtMs: number
}

export const initial: Acts = {
  wants: false,
  round: 0,
  options: null,
  revision: null,
  partySize: Infinity,
  isUnconfirmed: false,
  hasDeclined: false,
  isCancelling: false,
  isCancelled: false,
  actedAtMs: -Infinity
}

/** Sets whether the player is ready, and makes the action due immediately. */
export const want = (acts: Acts, wants: boolean): Acts => {
  const isCancelling = !wants && (acts.round === 0 || acts.isCancelling)
  return { ...acts, wants, isUnconfirmed: wants, hasDeclined: !wants, isCancelling, actedAtMs: -Infinity }
}

export const partyOf = ({ context }: RoomView, seat: SeatId | null) =>
  context?.queue?.parties?.find(({ seats }) => seats.includes(seat!))

/**
 * Processes a newer view. Readiness is reset when a new round begins, when the options change and when the party does. It is
 * restored when somebody else has cancelled the match.
 */
export const viewed = (acts: Acts, view: RoomView, seat: SeatId | null): Acts => {
  const { match, options = {} } = view
  if (match === null) return acts
  const party = partyOf(view, seat)
  const revision = party?.revision ?? acts.revision
  const partySize = party?.seats.length ?? acts.partySize
  const isReady = match.ready.includes(seat!)
  const isSame = match.round === acts.round && isEqual(options, acts.options ?? options)
  const isUnconfirmed = acts.isUnconfirmed && !isReady
  const isCancelling = acts.isCancelling && match.stage !== "playing"
  const isCancelled = view.context?.queue?.isCancelled === true
  const isUnchanged = isSame && acts.options !== null && revision === acts.revision && partySize === acts.partySize &&
    isUnconfirmed === acts.isUnconfirmed && isCancelling === acts.isCancelling && isCancelled === acts.isCancelled
  if (isUnchanged) return acts
  const changes = acts.revision === null ? 0 : revision! - acts.revision
  // A "ready" that has crossed the news of a friend's arrival was meant for that friend too.
  const isSameParty = changes === 0 || (acts.isUnconfirmed && changes === partySize - acts.partySize)
  const isRestored = isCancelled && !acts.isCancelled && acts.options !== null && !acts.hasDeclined
  const wants = isSameParty && (isRestored || (acts.wants && isSame))
  return { ...acts, round: match.round, options, revision, partySize, isUnconfirmed, isCancelling, isCancelled, wants }
}

/** Whether leaving now would only cancel a search. */
export const mayCancel = ({ isCancelling }: Acts, { context, match }: RoomView): boolean =>
  context?.queue?.role === "paired" && match !== null && (match.round === 0 || isCancelling)

/** The action to send now, or null. */
export const due = (
  acts: Acts,
  view: RoomView,
  seat: SeatId,
  nowMs: number
): readonly [acts: Acts, due: ReturnType<typeof Match.due> | "cancel"] => {
  const { match } = view
  if (match === null || nowMs - acts.actedAtMs < actEveryMs) return [acts, null]
  const due = acts.isCancelling && mayCancel(acts, view) ? "cancel" : Match.due(match, seat, acts.wants)
  return due === null ? [acts, null] : [{ ...acts, actedAtMs: nowMs }, due]
}
