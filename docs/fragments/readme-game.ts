import { game, Schema } from "hostless/games"

export default game({
  name: "tug",
  State: Schema.Struct({ rope: Schema.Int }),
  setup: () => ({ rope: 0 }),
  moves: {
    pull: (state, ctx) => {
      state.rope += ctx.seat % 2 === 1 ? 1 : -1
    }
  }
})
