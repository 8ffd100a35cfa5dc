import { game, move, Schema } from "hostless/games"

export default game({
  name: "pig",
  players: { min: 2, max: 4 },
  turns: { ms: 20_000 },
  State: Schema.Struct({ pot: Schema.Int, points: Schema.Record({ key: Schema.String, value: Schema.Int }) }),
  setup: () => ({ pot: 0, points: {} }),
  join: (state, ctx) => {
    state.points[ctx.seat] = 0
  },
  moves: {
    roll: move(Schema.Literal(1, 2), (state, count, ctx) => {
      const dice = Array.from({ length: count }, () => ctx.random.die())
      if (dice.includes(1)) return ctx.endTurn()
      for (const die of dice) state.pot += die
    }),
    bank: (state, ctx) => {
      state.points[ctx.seat]! += state.pot
      if (state.points[ctx.seat]! >= 30) ctx.end({ winner: ctx.seat })
      else ctx.endTurn()
    }
  },
  onTurnEnd: (state) => {
    state.pot = 0
  }
})
