import { game, Schema } from "hostless/games"
import { defineServer, refuse } from "hostless/server"

declare const wallet: { charge(key: string, account: string, coins: number): Promise<number | null> }

export const Shop = game({
  State: Schema.Record({ key: Schema.String, value: Schema.Struct({ swords: Schema.Int, coins: Schema.Int }) }),
  Effect: Schema.Struct({ seat: Schema.Int, account: Schema.String, price: Schema.Int }),
  Answer: Schema.Struct({ coins: Schema.Int }),
  setup: () => ({}),
  moves: {
    buy: (_state, ctx) => ctx.emit({ seat: ctx.seat, account: ctx.account(ctx.seat)?.id ?? "", price: 5 })
  },
  onAnswer: (state, { seat }, answer) => {
    if (answer.ok) state[seat] = { swords: (state[seat]?.swords ?? 0) + 1, coins: answer.value.coins }
  }
})

export default defineServer<typeof Shop>({
  onEffect: async ({ account, price }, { key }) => {
    const coins = await wallet.charge(key, account, price)
    return coins === null ? refuse("Not enough coins.") : { coins }
  }
})
