/** The parts of a room's listing that come from its rules. */
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import { withoutValue } from "../../../protocol/SchemaProblem.ts"
import { check } from "../../data/ClientValues.ts"
import { isFinished } from "../../room/BackendRecord.ts"
import { phaseOf } from "../../room/Phase.ts"
import type { AnyRules } from "../../room/Rules.ts"
import { hasJoined } from "../../room/Secrets.ts"
import { attempt, Failed } from "../faults/TimeLimit.ts"

/** Throws if the game's `summary` does, or if its result is invalid. */
export const summaryOf = (rules: AnyRules, game: unknown, seat: SeatId): unknown => {
  const checked = check("summary", rules.summary!(game, seat), rules.Summary)
  if (typeof checked === "string") throw new TypeError(withoutValue(checked))
  return checked.value
}

/** In the order of the seats. One that has not joined the game has none. Throws like `summaryOf`. */
export const summariesOf = (rules: AnyRules, state: RoomState): ReadonlyArray<unknown> =>
  state.seats.map(({ seat }) => hasJoined(state, seat) ? summaryOf(rules, state.game, seat) : undefined)

/** A room must be listed even if its rules fail, or are not those of its state. */
const orElse = <A>(
  rules: AnyRules & { readonly version?: number },
  state: RoomState,
  fallback: A,
  task: () => A
): A => {
  const isForeign = state.stranded !== undefined || (state.rules?.version ?? rules.version) !== rules.version
  const result = isForeign || state.ended || state.suspended?.loopsIn !== undefined ? fallback : attempt(task)
  return result instanceof Failed ? fallback : result
}

export const listedSummaries = (rules: AnyRules, state: RoomState): ReadonlyArray<unknown> =>
  rules.Summary === undefined ? [] : orElse(rules, state, [], () => summariesOf(rules, state))

export const listedStatus = (rules: AnyRules, state: RoomState): "suspended" | "over" | null => {
  const { backend, game, match, stranded, suspended } = state
  if (!phaseOf(state).isOpen) return "over"
  if (stranded !== undefined) return "suspended"
  if (suspended !== undefined) return backend?.finished?.round === (match?.round ?? 1) ? "over" : "suspended"
  const isOver = match !== null
    ? match.stage === "over"
    : isFinished(state) || orElse(rules, state, false, () => rules.outcome(game).over)
  return isOver ? "over" : null
}
