/** A match ends once both players have moved. Ticks are slow, because hundreds of empty rooms are waiting to sleep. */
import { game, Schema } from "hostless/games"

export default game({
  name: "heap",
  tickRate: 1,
  players: { min: 2, max: 2 },
  Options: Schema.Struct({ number: Schema.Int }),
  defaults: { number: 0 },
  ...process.env.HEAP_LIFETIME === "true" && { lifetime: { roomMs: 86_400_000 } },
  State: Schema.Struct({ moved: Schema.Array(Schema.Int) }),
  setup: () => ({ moved: [] }),
  moves: {
    finish: (state, ctx) => {
      if (state.moved.push(ctx.seat) === 2) ctx.end({ winner: ctx.seat })
    }
  },
  scores: ({ moved }) => Object.fromEntries(moved.map((seat) => [seat, 1]))
})
