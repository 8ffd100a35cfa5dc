/**
 * Each player moves a dot. Unlike the built-in games it predicts nothing, so every tick reaches the page as a view and
 * can be timed there.
 */
import { game, Schema } from "hostless/games"
import { rate } from "./rate.js"

const Dot = Schema.Struct({ x: Schema.Int, speed: Schema.Int })

export default game({
  name: "dots",
  tickRate: rate,
  // A tab that has ended keeps its seat for a while.
  players: { max: 256 },
  State: Schema.Struct({ tick: Schema.Int, dots: Schema.Record({ key: Schema.String, value: Dot }) }),
  Input: Schema.Literal(-1, 1),
  setup: () => ({ tick: 0, dots: {} }),
  join: (state, { seat }) => {
    state.dots[seat] = { x: 0, speed: 0 }
  },
  step: (state, inputs) => {
    state.tick++
    for (const dot of Object.values(state.dots)) dot.x += dot.speed
    for (const { input, seat } of inputs) state.dots[seat].speed = input
  }
})
