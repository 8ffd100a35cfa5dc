import { game, move, moveForEveryone, outOfTurn, Schema } from "hostless/games"

export default game({
  players: { min: 2, max: 4 },
  turns: { ms: 30_000 },
  State: Schema.Struct({ sticks: Schema.Int, chat: Schema.Array(Schema.String) }),
  setup: () => ({ sticks: 21, chat: [] }),
  moves: {
    take: move(Schema.Literal(1, 2, 3), (state, count, ctx) => {
      if (count > state.sticks) return ctx.refuse("There are not that many left.")
      state.sticks -= count
      if (state.sticks === 0) ctx.end({ winner: ctx.seat })
      else ctx.endTurn()
    }),
    resign: outOfTurn((_state, ctx) => ctx.resign()),
    say: moveForEveryone(Schema.String.pipe(Schema.maxLength(200)), (state, text, ctx) => {
      state.chat = [...state.chat.slice(-19), `${ctx.name}: ${text}`]
    })
  }
})
