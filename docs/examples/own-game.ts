import { game, Schema } from "hostless/games"

/** The player with the most taps leads. */
export const Taps = game({
  name: "taps",
  State: Schema.Record({ key: Schema.String, value: Schema.Int }),
  Input: Schema.Literal("tap"),
  setup: () => ({}),
  join: (taps, ctx) => {
    taps[ctx.seat] = 0
  },
  leave: (taps, ctx) => {
    delete taps[ctx.seat]
  },
  step: (taps, inputs) => {
    for (const { seat } of inputs) taps[seat]! += 1
  },
  scores: (taps) => taps,
  bot: () => ({ input: "tap" })
})
