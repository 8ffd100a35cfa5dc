import { Schema } from "effect"
import { define, refuse } from "hostless/games"

const Totals = Schema.Record({ key: Schema.String, value: Schema.Int })
const factor: number = 1

export default define({
  name: "totals",
  version: 1,
  tickRate: 10,
  ordering: "tick",
  seats: { min: 1, max: 4 },
  State: Totals,
  View: Totals,
  Input: Schema.Null,
  Action: Schema.Int,
  initial: (): typeof Totals.Type => ({}),
  join: (totals, seat) => ({ ...totals, [seat]: 0 }),
  leave: (totals) => totals,
  step: (totals) => totals,
  onAction: (totals, amount, seat) =>
    amount < 0 ? refuse("Only add.") : { ...totals, [seat]: totals[seat]! + amount * factor },
  view: (totals) => totals,
  outcome: () => ({ standings: [], winner: null, over: false })
})
