/**
 * Each player moves a dot. Unlike the built-in games it predicts nothing, so every tick reaches the page as a view and
 * can be timed there.
 */
import { Schema } from "effect"
import { define } from "hostless/games"
import { rate } from "./rate.js"

const Dot = Schema.Struct({ x: Schema.Int, speed: Schema.Int })
/** @typedef {{ tick: number, dots: Record<string, typeof Dot.Type> }} State */

export default define({
  name: "dots",
  version: 1,
  tickRate: rate,
  ordering: "tick",
  // A tab that has ended keeps its seat for a while.
  seats: { min: 1, max: 256 },
  State: Schema.Struct({ tick: Schema.Int, dots: Schema.Record({ key: Schema.String, value: Dot }) }),
  Input: Schema.Literal(-1, 1),
  /** @returns {State} */
  initial: () => ({ tick: 0, dots: {} }),
  join: (state, seat) => ({ ...state, dots: { ...state.dots, [seat]: { x: 0, speed: 0 } } }),
  leave: (state) => state,
  step: ({ dots, tick }, inputs) => {
    const speeds = new Map(inputs.map(({ input, seat }) => [String(seat), input]))
    const moved = Object.entries(dots).map((
      [seat, { speed, x }]
    ) => [seat, { x: x + speed, speed: speeds.get(seat) ?? speed }])
    return { tick: tick + 1, dots: Object.fromEntries(moved) }
  },
  view: (state) => state,
  outcome: () => ({ standings: [], winner: null, over: false })
})
