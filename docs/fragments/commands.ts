import { game, Schema } from "hostless/games"

export default game({
  State: Schema.Struct({ coins: Schema.Record({ key: Schema.String, value: Schema.Int }) }),
  setup: () => ({ coins: {} }),
  Command: Schema.Struct({ account: Schema.String, coins: Schema.Int }),
  onCommand: (state, { account, coins }, ctx) => {
    const player = ctx.players.find(({ seat }) => ctx.account(seat)?.id === account)
    if (!player || ctx.stage !== "playing") return ctx.refuse("This account is not playing.")
    state.coins[player.seat] = (state.coins[player.seat] ?? 0) + coins
  },
  Summary: Schema.Int,
  summary: (state, seat) => state.coins[seat] ?? 0
})
