/** A turn-based game with a lobby and no `step`. */
import { game, move, Schema } from "hostless/games"

export default game({
  name: "waiting",
  tickRate: 10,
  players: process.env.WAITING_MATCH === "false" ? { max: 2 } : { min: 2, max: 2 },
  State: Schema.Struct({ board: Schema.Array(Schema.Int), moves: Schema.Int }),
  setup: () => ({ board: Array(64).fill(0), moves: 0 }),
  moves: {
    mark: move(Schema.Int.pipe(Schema.between(0, 63)), (state, cell) => {
      state.board[cell] = ++state.moves
    }),
    close: (_, ctx) => ctx.close()
  }
})
