import { game, move, Schema } from "hostless/games"

/** Players take turns to add 1 to 3 to a count. The one who reaches 21 wins. */
export default game({
  name: "my-game",
  turns: true,
  State: Schema.Struct({ count: Schema.Int, lastSeat: Schema.NullOr(Schema.Int) }),
  setup: () => ({ count: 0, lastSeat: null }),
  moves: {
    add: move(Schema.Literal(1, 2, 3), (state, amount, ctx) => {
      state.count = state.count >= 21 ? amount : state.count + amount
      state.lastSeat = ctx.seat
      ctx.endTurn()
    })
  }
})
