import { type Context, game, move } from "hostless/games"
import { z } from "zod"

const State = z.object({ turn: z.int(), pot: z.int(), points: z.record(z.string(), z.int()) })

const pass = (state: z.infer<typeof State>, ctx: Context) => {
  state.pot = 0
  state.turn = ctx.next(state.turn)
  ctx.after(20_000, "turn")
}

export default game({
  name: "pig",
  players: { min: 2, max: 4 },
  State,
  setup: (ctx) => {
    ctx.after(20_000, "turn")
    return { turn: ctx.players[0]!.seat, pot: 0, points: {} }
  },
  join: (state, ctx) => {
    state.points[ctx.seat] = 0
  },
  moves: {
    roll: move(z.int().min(1).max(3), (state, count, ctx) => {
      if (ctx.seat !== state.turn) return ctx.refuse("It is not your turn.")
      const dice = Array.from({ length: count }, () => ctx.random.die())
      if (dice.includes(1)) return pass(state, ctx)
      for (const die of dice) state.pot += die
    }),
    bank: (state, ctx) => {
      if (ctx.seat !== state.turn) return ctx.refuse("It is not your turn.")
      state.points[ctx.seat]! += state.pot
      if (state.points[ctx.seat]! >= 50) ctx.end({ winner: ctx.seat })
      else pass(state, ctx)
    }
  },
  timers: { turn: pass },
  shownTimers: ["turn"]
})
