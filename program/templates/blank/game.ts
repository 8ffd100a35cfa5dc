import { game, move, Schema } from "hostless/games"

/** Players add 1 to 3 to a count, but never twice in a row. The one who reaches 21 wins. */
export default game({
  name: "my-game",
  State: Schema.Struct({ count: Schema.Int, lastSeat: Schema.NullOr(Schema.Int) }),
  setup: () => ({ count: 0, lastSeat: null }),
  moves: {
    add: move(Schema.Literal(1, 2, 3), (state, amount, ctx) => {
      if (ctx.seat === state.lastSeat) return ctx.refuse("Wait for another player, or open a second tab.")
      state.count = state.count >= 21 ? amount : state.count + amount
      state.lastSeat = ctx.seat
    })
  }
})
