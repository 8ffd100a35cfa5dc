import { type Context, type Draft, game, move, moveForEveryone, Schema } from "hostless/games"

const State = Schema.Struct({ turn: Schema.Int, sticks: Schema.Int, chat: Schema.Array(Schema.String) })

const passTurn = (state: Draft<typeof State.Type>, ctx: Context) => {
  if (ctx.players.length === 0) return
  state.turn = ctx.next(state.turn)
  ctx.after(30_000, "turn")
}

export default game({
  players: { min: 2, max: 4 },
  State,
  setup: (ctx) => {
    ctx.after(30_000, "turn")
    return { turn: ctx.players[0]!.seat, sticks: 21, chat: [] }
  },
  moves: {
    take: move(Schema.Literal(1, 2, 3), (state, count, ctx) => {
      if (ctx.seat !== state.turn) return ctx.refuse("It is not your turn.")
      state.sticks = Math.max(0, state.sticks - count)
      if (state.sticks === 0) ctx.end({ winner: ctx.seat })
      else passTurn(state, ctx)
    }),
    say: moveForEveryone(Schema.String.pipe(Schema.maxLength(200)), (state, text, ctx) => {
      state.chat = [...state.chat.slice(-19), `${ctx.name}: ${text}`]
    })
  },
  leave: (state, ctx) => {
    if (ctx.seat === state.turn) passTurn(state, ctx)
  },
  timers: { turn: passTurn },
  invariant: ({ turn }, seats) => seats.includes(turn) || "The turn belongs to nobody."
})
