/**
 * Decides what a client may learn about a game with hidden information. Such a game's views must match their schemas
 * exactly, because clients without the packed codec would receive any extra field.
 */
import type { Schema } from "effect"
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { RoomId, SeatId } from "../../protocol/Ids.ts"
import { exactProblem, withoutValue } from "../../protocol/SchemaProblem.ts"
import { hasSecrets, type OwnView } from "../../protocol/View.ts"
import { fitsExactly } from "../data/ClientValues.ts"
import { isSameInOrder } from "../data/Same.ts"
import type { AnyRules } from "./Rules.ts"
import type { Claim } from "./SeatTokens.ts"
import { turnIn, waitsFor } from "./Turns.ts"

export { hasSecrets }

/** A view of a game with secrets does not match its schema, so it is not sent. */
export class ViewMismatch extends TypeError {}

const checked = (
  rule: string,
  name: string,
  schema: Schema.Schema.AnyNoContext | undefined,
  view: unknown,
  fits: typeof fitsExactly
) => {
  if (schema === undefined) throw new ViewMismatch(`a game with secrets needs a ${name} schema`)
  if (fits(schema, view)) return view
  const problem = withoutValue(exactProblem(schema, view))
  throw new ViewMismatch(`the result of ${rule} does not match the ${name} schema: ${problem}`)
}

/** The game's view for all clients. Throws if the game's `view` does, and `ViewMismatch`. */
export const sharedView = (
  rules: Pick<AnyRules, "hasSecrets" | "PrivateView" | "View" | "view">,
  game: unknown,
  fits: typeof fitsExactly = fitsExactly
) => hasSecrets(rules) ? checked("view", "View", rules.View, rules.view(game), fits) : rules.view(game)

/** Whether the seat has joined the current game state. In a game of matches, seats join when a match begins. */
export const hasJoined = ({ match, paused }: RoomState, seat: SeatId): boolean =>
  match === null
    ? paused?.newcomers.includes(seat) !== true
    : match.stage !== "starting" && match.players.includes(seat)

/** A seat's private view, or null if it has none. Throws if the game's `privateView` does, and `ViewMismatch`. */
export const privateView = (
  rules: Pick<AnyRules, "PrivateView" | "privateView">,
  state: RoomState,
  seat: SeatId,
  fits: typeof fitsExactly = fitsExactly
): unknown =>
  rules.privateView === undefined || !hasJoined(state, seat)
    ? null
    : checked("privateView", "PrivateView", rules.PrivateView, rules.privateView(state.game, seat), fits)

/**
 * Returns a function that gives the holder of a token its own part of each state's view, or null if the token has no
 * seat there. The seat is looked up in that same state, since its number may be another player's in another lineage.
 * Unchanged parts keep their identity. If the rules throw, the error goes to `threw` and the private view is null.
 */
export const viewer = (
  rules: AnyRules,
  claim: Pick<Claim, "ownedAmong">,
  threw: (room: RoomId, thrown: unknown) => void,
  compute: (state: RoomState, seat: SeatId) => unknown = (state, seat) => privateView(rules, state, seat)
): (state: RoomState) => OwnView | null => {
  let last: { state: RoomState; readonly own: OwnView } | null = null
  const hasPrivateView = rules.privateView !== undefined

  const privateViewOf = (state: RoomState, seat: SeatId): unknown => {
    if (!hasPrivateView) return null
    const known = last?.own.privateView ?? null
    if (last?.own.seat === seat && last.state.game === state.game && last.state.match === state.match) return known
    try {
      const view = compute(state, seat)
      return isSameInOrder(view, known) ? known : view
    } catch (thrown) {
      threw(state.room, thrown)
      return null
    }
  }

  return (state) => {
    if (last?.state === state) return last.own
    // Without a private view, most ticks change nothing for a client.
    if (!hasPrivateView && last?.state.seats === state.seats && last.state.seatEvents === state.seatEvents) {
      last.state = state
      return last.own
    }
    const record = claim.ownedAmong(state.seats)
    if (record === undefined) return null
    const { inputHash, lastInput, seat } = record
    const view = privateViewOf(state, seat)
    const events = state.seatEvents?.[seat]
    const turn = turnIn(rules, state)
    const hasTurn = (turn?.isHidden && waitsFor(turn, seat)) || undefined
    const known = last?.own
    const own: OwnView = known?.seat === seat && known.privateView === view && known.ack[0] === lastInput
        && known.ack[1] === inputHash && known.events === events && known.hasTurn === hasTurn
      ? known
      : { seat, ack: [lastInput, inputHash], privateView: view, ...(hasTurn && { hasTurn }), ...(events && { events }) }
    last = { state, own }
    return own
  }
}
