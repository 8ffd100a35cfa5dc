import { game, Schema } from "hostless/games"

export default game({
  State: Schema.Struct({ health: Schema.Record({ key: Schema.String, value: Schema.Int }) }),
  setup: () => ({ health: {} }),
  moves: {
    crash: (state, ctx) => {
      state.health[ctx.seat] = 0
      ctx.after(3_000, "respawn", { seat: ctx.seat })
    }
  },
  timers: {
    respawn: (state, ctx) => {
      state.health[ctx.seat] = 3
    }
  }
})
