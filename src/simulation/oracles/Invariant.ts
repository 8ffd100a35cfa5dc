/** Checks a game's own invariant on the states that nodes reach. */
import { checkInvariant } from "../../core/Invariant.ts"
import type { RoomState } from "../../core/Room.ts"
import { describe } from "../../core/text/Thrown.ts"
import type { AnyGame } from "../../games/Game.ts"

export const invariantCheck = (game: AnyGame, fail: (detail: string) => void) => (state: RoomState): void => {
  // After an upgrade, a state has another shape.
  if (game.invariant === undefined || (state.rules?.version ?? game.version) !== game.version) return
  try {
    checkInvariant(game, state)
  } catch (thrown) {
    fail(`invariant failed: ${describe(thrown, 0).replace(/^Error: /, "")}`)
  }
}
