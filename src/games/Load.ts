/** Decides whether a stored room can continue under the running game. Pure. */
import { changeGuard } from "../core/data/checks/ChangeValidation.ts"
import type { RoomState } from "../core/room/Room.ts"
import { stateGuard } from "../protocol/Validation.ts"
import type { AnyGame } from "./Game.ts"
import { contentCheck } from "./StateProblems.ts"

/**
 * What a storage holds under a room's name. A `blocked` room exists but cannot continue, so nothing may replace it. Its
 * `reason` can quote the state, and is for operators only.
 */
export type Loaded =
  | { readonly _tag: "absent" }
  | { readonly _tag: "ready"; readonly state: RoomState }
  | { readonly _tag: "blocked"; readonly reason: string }

export const blocked = (reason: string): Loaded => ({ _tag: "blocked", reason })

const fits = ({ State }: AnyGame, state: unknown, before: unknown): boolean => {
  try {
    return before === undefined ? stateGuard(State)(state) : changeGuard(State)(state, before)
  } catch {
    return false
  }
}

/**
 * Checks a state of the game's own version, except for the parts that it shares with a valid one `before` it. A room that has
 * ended is needed only for its position in the log.
 */
export const load = (game: AnyGame, state: RoomState, before?: RoomState | null): Loaded =>
  state.ended || fits(game, state.game, before?.game)
    ? { _tag: "ready", state }
    : blocked(contentCheck(game)(state.game) ?? "the state does not match the State schema")
