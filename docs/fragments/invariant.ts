import { game, Schema } from "hostless/games"

export default game({
  State: Schema.Struct({ turn: Schema.Int }),
  setup: () => ({ turn: 1 }),
  moves: { pass: (state, ctx) => void (state.turn = ctx.next(state.turn)) },
  invariant: ({ turn }, seats) => seats.length === 0 || seats.includes(turn) || "The turn belongs to nobody."
})
