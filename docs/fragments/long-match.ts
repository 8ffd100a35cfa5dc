import { type Context, type Draft, game, move, Schema } from "hostless/games"

const day = 24 * 60 * 60 * 1000

const State = Schema.Struct({ turn: Schema.Int, words: Schema.Array(Schema.String) })

/** Gives the next player a day, and has the server file notify them. */
const nextTurn = (state: Draft<typeof State.Type>, ctx: Context) => {
  if (ctx.players.length === 0) return
  state.turn = ctx.next(state.turn)
  ctx.after(day, "turn")
  ctx.emit({ yourTurn: ctx.account(state.turn)?.id ?? "" })
}

export default game({
  name: "words",
  lifetime: { roomMs: 90 * day, seatMs: 14 * day },
  State,
  Effect: Schema.Struct({ yourTurn: Schema.String }),
  setup: () => ({ turn: 0, words: [] }),
  join: (state, ctx) => {
    if (ctx.players.length === 1) nextTurn(state, ctx)
  },
  moves: {
    play: move(Schema.String, (state, word, ctx) => {
      if (ctx.seat !== state.turn) return ctx.refuse("It is not your turn.")
      state.words.push(word)
      nextTurn(state, ctx)
    })
  },
  timers: { turn: nextTurn }
})
