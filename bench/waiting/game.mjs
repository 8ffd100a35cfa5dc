/** A turn-based game with a match and no `step`. Each move marks a cell, and the move `null` closes the room. */
import { closeRoom, define, Schema } from "hostless/games"

export default define({
  name: "waiting",
  tickRate: 10,
  seats: { min: 1, max: 2 },
  ...process.env.WAITING_MATCH !== "false" && {
    match: {
      Options: Schema.Struct({}),
      defaults: {},
      players: () => ({ min: 2, max: 2 }),
      absence: () => "forfeit",
      pauseWhenAway: false
    }
  },
  State: Schema.Struct({ board: Schema.Array(Schema.Int), moves: Schema.Int }),
  Action: Schema.Struct({ cell: Schema.NullOr(Schema.Int.pipe(Schema.between(0, 63))) }),
  initial: () => ({ board: Array(64).fill(0), moves: 0 }),
  onAction: ({ board, moves }, { cell }) =>
    cell === null ? closeRoom({ board, moves }) : { board: board.with(cell, moves + 1), moves: moves + 1 }
})
