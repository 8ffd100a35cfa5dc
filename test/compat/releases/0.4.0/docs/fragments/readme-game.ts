import { Schema } from "effect"
import { define } from "hostless/games"

export default define({
  name: "tug",
  version: 1,
  tickRate: 10,
  ordering: "tick",
  seats: { min: 1, max: 8 },
  State: Schema.Struct({ rope: Schema.Int }),
  Input: Schema.Null,
  Action: Schema.Literal("pull"),
  initial: () => ({ rope: 0 }),
  join: (state) => state,
  leave: (state) => state,
  step: (state) => state,
  onAction: ({ rope }, _pull, seat) => ({ rope: rope + (seat % 2 === 1 ? 1 : -1) }),
  view: (state) => state,
  outcome: () => ({ standings: [], winner: null, over: false })
})
