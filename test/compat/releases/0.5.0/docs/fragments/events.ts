import { Schema } from "effect"
import { connect } from "hostless/client"
import { announce, type AnyGame, define } from "hostless/games"

declare const rules: Pick<
  AnyGame,
  "join" | "leave" | "name" | "ordering" | "outcome" | "seats" | "tickRate" | "version" | "view"
>
declare const play: (sound: string) => void

export const game = define({
  ...rules,
  State: Schema.Struct({ health: Schema.Int }),
  Input: Schema.Literal("punch"),
  Event: Schema.Struct({ type: Schema.Literal("hit"), by: Schema.Int }),
  initial: () => ({ health: 100 }),
  step: (state, [punch]) =>
    punch === undefined ? state : announce({ health: state.health - 1 }, { type: "hit", by: punch.seat })
})

const room = await connect({ game })
room.onEvent(({ type }) => play(type))
