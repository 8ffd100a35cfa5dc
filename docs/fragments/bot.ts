import { game, move, Schema } from "hostless/games"

export default game({
  State: Schema.Struct({ count: Schema.Int, lastSeat: Schema.Int }),
  setup: () => ({ count: 0, lastSeat: 0 }),
  moves: {
    add: move(Schema.Int, (state, amount, ctx) => {
      state.count += amount
      state.lastSeat = ctx.seat
    })
  },
  bot: ({ random, seat, view }) => view.lastSeat !== seat && random() < 0.05 ? { move: "add", arg: 2 } : null
})
