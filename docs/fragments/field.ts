import { game, Schema } from "hostless/games"

const Direction = Schema.Literal(-1, 0, 1)
const Walker = Schema.Struct({ x: Schema.Int, heading: Direction })

const walk = ({ heading, x }: typeof Walker.Type, next = heading) => ({ x: x + 5 * next, heading: next })

export default game({
  State: Schema.Record({ key: Schema.String, value: Walker }),
  Input: Direction,
  setup: () => ({}),
  join: (state, ctx) => {
    state[ctx.seat] = { x: 0, heading: 0 }
  },
  leave: (state, ctx) => {
    delete state[ctx.seat]
  },
  step: (state, inputs) => {
    for (const { input, seat } of inputs) state[seat]!.heading = input
    for (const [seat, walker] of Object.entries(state)) state[seat] = walk(walker)
  },
  predict: (view, seat, inputs) => seat in view ? { ...view, [seat]: walk(view[seat]!, inputs.at(-1)) } : view
})
