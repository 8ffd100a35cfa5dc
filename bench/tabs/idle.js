/** A game of moves, in which nobody moves. */
import { game, Schema } from "hostless/games"

export default game({
  name: "idle",
  players: { max: 256 },
  State: Schema.Struct({ tick: Schema.Int }),
  setup: () => ({ tick: 0 }),
  moves: { count: (state) => void state.tick++ }
})
