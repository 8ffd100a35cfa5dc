import { game, move, Schema } from "hostless/games"

const day = 24 * 60 * 60 * 1000

export default game({
  name: "words",
  lifetime: { roomMs: 90 * day, seatMs: 14 * day },
  turns: { ms: day },
  State: Schema.Struct({ words: Schema.Array(Schema.String) }),
  Effect: Schema.Struct({ yourTurn: Schema.String }),
  setup: () => ({ words: [] }),
  moves: {
    play: move(Schema.String, (state, word, ctx) => {
      state.words.push(word)
      ctx.endTurn()
    })
  },
  onTurnEnd: (_state, ctx) => {
    const seat = ctx.next(ctx.currentTurn!.seats[0]!)
    ctx.turn(seat)
    ctx.emit({ yourTurn: ctx.account(seat)?.id ?? "" })
  }
})
