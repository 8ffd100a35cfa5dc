import { game, move, Schema } from "hostless/games"

export default game({
  name: "dig",
  players: { min: 2, max: 2 },
  State: Schema.Struct({ turn: Schema.Int, pile: Schema.Array(Schema.String) }),
  setup: (ctx) => ({ turn: ctx.players[0]!.seat, pile: ctx.random.shuffle(["gold", ...Array(11).fill("sand")]) }),
  moves: {
    dig: move(Schema.Literal(1, 2, 3), (state, count, ctx) => {
      if (ctx.seat !== state.turn) return ctx.refuse("It is not your turn.")
      if (state.pile.splice(0, count).includes("gold")) ctx.end({ winner: ctx.seat })
      else state.turn = ctx.next(state.turn)
    })
  },
  view: ({ pile, turn }) => ({ turn, left: pile.length })
})
