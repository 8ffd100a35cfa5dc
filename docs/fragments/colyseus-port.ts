import { game, move, Schema } from "hostless/games"

const Runner = Schema.Struct({ x: Schema.Int, isRunning: Schema.Boolean })

export default game({
  name: "sprint",
  tickRate: 20,
  players: { max: 4 },
  State: Schema.Struct({ runners: Schema.Record({ key: Schema.String, value: Runner }) }),
  Input: Schema.Boolean,
  Event: Schema.Struct({ cheer: Schema.String }),
  setup: () => ({ runners: {} }),
  join: (state, ctx) => {
    state.runners[ctx.seat] = { x: 0, isRunning: false }
  },
  leave: (state, ctx) => {
    delete state.runners[ctx.seat]
  },
  moves: {
    cheer: move(Schema.String.pipe(Schema.maxLength(40)), (_state, cheer, ctx) => ctx.announce({ cheer }))
  },
  step: (state, inputs, ctx) => {
    for (const { input, seat } of inputs) state.runners[seat]!.isRunning = input
    for (const runner of Object.values(state.runners)) {
      if (runner.isRunning && runner.x < 100 && ++runner.x === 100) ctx.after(3000, "reset")
    }
  },
  timers: {
    reset: (state) => {
      for (const runner of Object.values(state.runners)) runner.x = 0
    }
  }
})
