import { type Context, type Draft, game, move, Schema } from "hostless/games"

const State = Schema.Struct({ picks: Schema.Record({ key: Schema.String, value: Schema.Int }) })

const reveal = ({ picks }: Draft<typeof State.Type>, ctx: Context) => {
  const all = Object.values(picks)
  const lowest = Math.min(...all.filter((pick) => all.indexOf(pick) === all.lastIndexOf(pick)))
  ctx.end({ winner: ctx.players.find(({ seat }) => picks[seat] === lowest)?.seat ?? null })
}

export default game({
  players: { min: 3, max: 8 },
  State,
  setup: (ctx) => {
    ctx.after(15_000, "reveal")
    return { picks: {} }
  },
  moves: {
    pick: move(Schema.Int.pipe(Schema.between(1, 9)), (state, number, ctx) => {
      if (ctx.seat in state.picks) return ctx.refuse("You have already picked.")
      state.picks[ctx.seat] = number
      if (ctx.players.every(({ seat }) => seat in state.picks)) reveal(state, ctx)
    })
  },
  timers: { reveal },
  view: ({ picks }) => ({ picked: Object.keys(picks) }),
  privateView: ({ picks }, seat) => ({ pick: picks[seat] ?? null })
})
