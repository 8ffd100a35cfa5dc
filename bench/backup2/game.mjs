/** A turn-based game with a board of 64 cells and a few saved numbers. */
import { game, move, Schema } from "hostless/games"

export default game({
  name: "boards",
  tickRate: 5,
  State: Schema.Struct({ cells: Schema.Array(Schema.Int) }),
  setup: () => ({ cells: Array.from({ length: 64 }, () => 0) }),
  moves: { mark: move(Schema.NonNegativeInt, (state, cell) => void state.cells[cell % 64]++) },
  Saved: Schema.Struct({ gold: Schema.Int, wins: Schema.Int }),
  savedDefaults: { gold: 0, wins: 0 }
})
