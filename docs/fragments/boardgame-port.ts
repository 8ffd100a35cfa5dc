import { game, move, Schema } from "hostless/games"

export default game({
  name: "dig",
  players: { min: 2, max: 2 },
  turns: true,
  State: Schema.Struct({ pile: Schema.Array(Schema.String) }),
  setup: (ctx) => ({ pile: ctx.random.shuffle(["gold", ...Array(11).fill("sand")]) }),
  moves: {
    dig: move(Schema.Literal(1, 2, 3), (state, count, ctx) => {
      if (state.pile.splice(0, count).includes("gold")) ctx.end({ winner: ctx.seat })
      else ctx.endTurn()
    })
  },
  view: ({ pile }) => ({ left: pile.length })
})
