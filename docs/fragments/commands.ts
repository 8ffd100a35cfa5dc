import { game, Schema } from "hostless/games"

export default game({
  State: Schema.Struct({ turn: Schema.Int, coins: Schema.Record({ key: Schema.String, value: Schema.Int }) }),
  setup: () => ({ turn: 1, coins: {} }),
  Command: Schema.Struct({ account: Schema.String, coins: Schema.Int }),
  onCommand: (state, { account, coins }, ctx) => {
    const player = ctx.players.find(({ seat }) => ctx.account(seat)?.id === account)
    if (!player || ctx.stage !== "playing") return ctx.refuse("This account is not playing.")
    state.coins[player.seat] = (state.coins[player.seat] ?? 0) + coins
  },
  Summary: Schema.Literal("your turn", "waiting"),
  summary: (state, seat) => state.turn === seat ? "your turn" : "waiting"
})
