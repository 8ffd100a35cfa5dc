import { game } from "hostless/games"
import { defineServer, refuse } from "hostless/server"
import { z } from "zod"

declare const wallet: { charge(key: string, account: string, coins: number): Promise<number | null> }

export const Shop = game({
  State: z.record(z.string(), z.object({ swords: z.int(), coins: z.int() })),
  Effect: z.object({ seat: z.int(), account: z.string(), price: z.int() }),
  Answer: z.object({ coins: z.int() }),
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
