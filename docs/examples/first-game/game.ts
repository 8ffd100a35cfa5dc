import { type Context, type Draft, game, move, Schema } from "hostless/games"

const State = Schema.Struct({
  turn: Schema.Int,
  pot: Schema.Int,
  points: Schema.Record({ key: Schema.String, value: Schema.Int })
})

const passTurn = (state: Draft<typeof State.Type>, ctx: Context) => {
  state.pot = 0
  state.turn = ctx.next(state.turn)
  ctx.after(20_000, "turn")
}

export default game({
  name: "pig",
  players: { min: 2, max: 4 },
  State,
  timers: { turn: passTurn },
  shownTimers: ["turn"],
  leave: (state, ctx) => {
    if (ctx.seat === state.turn && ctx.players.length > 0) passTurn(state, ctx)
  },
  setup: (ctx) => {
    ctx.after(20_000, "turn")
    return { turn: ctx.players[0]!.seat, pot: 0, points: {} }
  },
  join: (state, ctx) => {
    state.points[ctx.seat] = 0
  },
  moves: {
    roll: move(Schema.Literal(1, 2), (state, count, ctx) => {
      if (ctx.seat !== state.turn) return ctx.refuse("It is not your turn.")
      const dice = Array.from({ length: count }, () => ctx.random.die())
      if (dice.includes(1)) return passTurn(state, ctx)
      for (const die of dice) state.pot += die
    }),
    bank: (state, ctx) => {
      if (ctx.seat !== state.turn) return ctx.refuse("It is not your turn.")
      state.points[ctx.seat]! += state.pot
      if (state.points[ctx.seat]! >= 30) ctx.end({ winner: ctx.seat })
      else passTurn(state, ctx)
    }
  }
})
