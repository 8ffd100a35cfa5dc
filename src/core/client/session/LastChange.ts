/**
 * Between tabs, each player who closes leaves a few ticks that no other tab has. They show only time, a new host and who is
 * away, so losing them is no rollback. The session therefore remembers the last view that showed anything else.
 */
import type { RoomView } from "../../../protocol/View.ts"
import { isSame } from "../../data/Same.ts"
import { positionOf } from "./Positions.ts"
import { continues, type Position, type ReceivedView } from "./Views.ts"

export interface LastChange {
  readonly position: Position
  /** Where the player's latest move ended. It counts even if no view shows an effect. */
  readonly move: Position | null
}

const essenceOf = ({ clock: _c, lineage: _l, match, seats, seq: _s, ...rest }: RoomView) => ({
  ...rest,
  profiles: Object.entries(seats).map(([seat, { profile }]) => [seat, profile]),
  match: match && {
    ...match,
    stage: match.stage === "frozen" || match.stage === "resuming" ? "playing" : match.stage,
    awaited: null,
    until: null
  }
})

const looksSame = (a: ReceivedView, b: ReceivedView): boolean =>
  isSame(a.view.game, b.view.game) && isSame(a.own, b.own) && isSame(essenceOf(a.view), essenceOf(b.view))

/** Whether the player loses nothing when `shown` follows `before`, even if it is from another history. */
export const survives = ({ move, position }: LastChange, before: ReceivedView, shown: ReceivedView): boolean =>
  continues(position, shown.view) || ((move === null || continues(move, shown.view)) && looksSame(before, shown))

export const viewed = (last: LastChange | undefined, before: ReceivedView | null, shown: ReceivedView): LastChange =>
  last !== undefined && before !== null && continues(last.position, shown.view) && looksSame(before, shown)
    ? last
    : { position: positionOf(shown.view), move: before === null ? null : last?.move ?? null }

export const moved = ({ view }: ReceivedView): LastChange => ({ position: positionOf(view), move: positionOf(view) })
