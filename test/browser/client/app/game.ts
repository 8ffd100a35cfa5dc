import { Schema } from "effect"
import { game, move } from "hostless/games"

const factor: number = 1

export default game({
  name: "totals",
  version: 1,
  tickRate: 10,
  players: { max: 4 },
  State: Schema.Record({ key: Schema.String, value: Schema.Int }),
  setup: () => ({}),
  join: (totals, { seat }) => totals[seat] = 0,
  moves: {
    add: move(Schema.Int, (totals, amount, ctx) => {
      if (amount < 0) return ctx.refuse("Only add.")
      totals[ctx.seat]! += amount * factor
    })
  }
})
