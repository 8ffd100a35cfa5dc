import { Schema } from "effect"
import { announce, define, refuse, Wire } from "../../../../src/entries/games.ts"

const Place = Schema.Number.annotations(Wire.fixed({ min: -1_000, max: 1_000, step: 1 }))
const Direction = Schema.Literal(-1, 0, 1)
const bySeat = <A>(value: Schema.Schema<A>) => Schema.Record({ key: Schema.String, value })

const State = Schema.Struct({
  steps: Schema.Int,
  skaters: bySeat(Schema.Struct({ x: Place, dx: Direction, turns: Schema.Int })),
  /** The first skater to pass `flagAt`. */
  flag: Schema.NullOr(Schema.Int),
  /** The buyer of each of the two hats. */
  hats: Schema.Array(Schema.Int)
})

export const speed = 0.3
export const flagAt = 10

/** Skaters on a line. Every input counts as a turn, so a lost or doubled one shows in the state. */
export const Skaters = define({
  name: "skaters",
  version: 1,
  tickRate: 60,
  ordering: "tick",
  seats: { min: 1, max: 4 },
  prediction: true,
  State,
  Input: Direction,
  Action: Schema.Literal("buy"),
  Event: Schema.Struct({ type: Schema.Literal("turn", "flag", "hat", "receipt"), seat: Schema.Int }),
  initial: () => ({ steps: 0, skaters: {}, flag: null, hats: [] }),
  join: (state, seat) => ({ ...state, skaters: { ...state.skaters, [seat]: { x: 0, dx: 0, turns: 0 } } }),
  leave: (state, seat) => {
    const { [seat]: _, ...skaters } = state.skaters
    return { ...state, skaters }
  },
  step: (state, inputs) => {
    const skaters = { ...state.skaters }
    const events: Array<{ type: "turn" | "flag"; seat: number }> = []
    let { flag } = state
    for (const { input, seat } of inputs) {
      skaters[seat] = { ...skaters[seat]!, dx: input, turns: skaters[seat]!.turns + 1 }
      if (input !== 0) events.push({ type: "turn", seat })
    }
    for (const [seat, skater] of Object.entries(skaters)) {
      skaters[seat] = { ...skater, x: skater.x + skater.dx * speed }
      if (flag === null && skaters[seat].x > flagAt) events.push({ type: "flag", seat: flag = Number(seat) })
    }
    const next = { ...state, steps: state.steps + 1, skaters, flag }
    return events.reduce((result, event) => announce(result, event) as never, next)
  },
  onAction: (state, _, seat) =>
    state.hats.length === 2 ? refuse("Sold out.") : announce(
      announce({ ...state, hats: [...state.hats, seat] }, { type: "hat", seat }),
      { type: "receipt", seat },
      { to: seat }
    ),
  view: ({ flag, hats, skaters, steps }) => ({ flag, hats, skaters, steps }),
  outcome: () => ({ standings: [], winner: null, over: false })
})

export const track = ({ skaters }: ReturnType<typeof Skaters.view>) =>
  Object.fromEntries(Object.entries(skaters).map(([seat, { x }]) => [seat, [x]]))
