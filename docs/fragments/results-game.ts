import { game, Schema } from "hostless/games"

export default game({
  players: { min: 4, max: 4 },
  State: Schema.Record({ key: Schema.String, value: Schema.Int }),
  setup: (ctx) => Object.fromEntries(ctx.players.map(({ seat }) => [seat, 0])),
  moves: {
    run: (steps, ctx) => {
      if (++steps[ctx.seat]! === 10) ctx.finish()
    },
    resign: (_steps, ctx) => ctx.resign()
  }
})
