import { Schema } from "effect"
import { define, emit, refuse } from "hostless/games"
import { defineServer } from "hostless/server"

declare const wallet: { charge(key: string, account: string, coins: number): Promise<number | null> }

const Player = Schema.Struct({ account: Schema.String, swords: Schema.Int, coins: Schema.Int })

export const Shop = define({
  name: "shop",
  version: 1,
  tickRate: 10,
  ordering: "tick",
  seats: { min: 1, max: 8 },
  State: Schema.Record({ key: Schema.String, value: Player }),
  Input: Schema.Null,
  Action: Schema.Literal("buy"),
  Effect: Schema.Struct({ seat: Schema.Int, account: Schema.String, price: Schema.Int }),
  Answer: Schema.Struct({ coins: Schema.Int }),
  initial: () => ({}),
  join: (state, seat, _profile, account) => ({ ...state, [seat]: { account: account?.id ?? "", swords: 0, coins: 0 } }),
  leave: (state, seat) => Object.fromEntries(Object.entries(state).filter(([one]) => Number(one) !== seat)),
  onAction: (state, _action, seat) => emit(state, { seat, account: state[seat]!.account, price: 5 }),
  onAnswer: (state, { seat }, answer) => {
    const player = state[seat]
    if (player === undefined || !answer.ok) return state
    return { ...state, [seat]: { ...player, swords: player.swords + 1, coins: answer.value.coins } }
  },
  view: (state) => Object.values(state).map(({ swords }) => swords),
  outcome: () => ({ standings: [], winner: null, over: false })
})

export default defineServer<typeof Shop>({
  onEffect: async ({ account, price }, { key }) => {
    const coins = await wallet.charge(key, account, price)
    return coins === null ? refuse("Not enough coins.") : { coins }
  }
})
