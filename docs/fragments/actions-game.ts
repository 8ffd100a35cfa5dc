import { game, move, moveForEveryone, Schema } from "hostless/games"

export const Sticks = game({
  State: Schema.Struct({ sticks: Schema.Int, chat: Schema.Array(Schema.String) }),
  setup: () => ({ sticks: 21, chat: [] }),
  moves: {
    take: move(Schema.Literal(1, 2, 3), (state, count, ctx) => {
      if (count > state.sticks) return ctx.refuse(`Only ${state.sticks} sticks are left.`)
      state.sticks -= count
    }),
    say: moveForEveryone(Schema.String, (state, text, ctx) => {
      state.chat = [...state.chat.slice(-19), `${ctx.name}: ${text}`]
    })
  }
})
