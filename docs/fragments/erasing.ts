import { game, Schema } from "hostless/games"

export default game({
  State: Schema.Struct({ houses: Schema.Array(Schema.Struct({ owner: Schema.String })) }),
  setup: () => ({ houses: [] }),
  moves: { build: (state, ctx) => void state.houses.push({ owner: ctx.account(ctx.seat)!.id }) },
  onErase: (state, account) => {
    state.houses = state.houses.filter(({ owner }) => owner !== account.id)
  }
})
