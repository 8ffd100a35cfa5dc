/** Two versions of a game, for simulated upgrades. */
import type { AnyGame } from "../../src/games/Game.ts"
import { tallyAt, tallyOf } from "../cluster/tally.ts"

/** The tally and its third version, whose state counts its migrations. */
export const tallies = (ordering: AnyGame["ordering"]): { readonly game: AnyGame; readonly upgrade: AnyGame } => ({
  game: { ...tallyOf(), ordering },
  upgrade: { ...tallyAt(3), ordering }
})
