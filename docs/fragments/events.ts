import { connect } from "hostless/client"
import { game, Schema } from "hostless/games"

declare const play: (sound: string) => void

const Boxing = game({
  State: Schema.Struct({ health: Schema.Int }),
  Event: Schema.Struct({ type: Schema.Literal("hit"), by: Schema.Int }),
  setup: () => ({ health: 100 }),
  moves: {
    punch: (state, ctx) => {
      state.health--
      ctx.announce({ type: "hit", by: ctx.seat })
    }
  }
})

const room = await connect({ game: Boxing })
room.onEvent(({ type }) => play(type))
