import { game, Schema } from "hostless/games"

const Direction = Schema.Literal(-1, 0, 1)
const Runner = Schema.Struct({ x: Schema.Int, heading: Direction, coins: Schema.Int })

export default game({
  name: "race",
  tickRate: 30,
  prediction: true,
  State: Schema.Struct({ coin: Schema.Int, runners: Schema.Record({ key: Schema.String, value: Runner }) }),
  Input: Direction,
  setup: () => ({ coin: 100, runners: {} }),
  join: (state, ctx) => {
    state.runners[ctx.seat] = { x: 0, heading: 0, coins: 0 }
  },
  leave: (state, ctx) => {
    delete state.runners[ctx.seat]
  },
  step: (state, inputs, ctx) => {
    for (const { input, seat } of inputs) state.runners[seat]!.heading = input
    for (const runner of Object.values(state.runners)) {
      runner.x += 5 * runner.heading
      if (Math.abs(runner.x - state.coin) > 5) continue
      runner.coins++
      state.coin = ctx.random.int(0, 300)
    }
  }
})
