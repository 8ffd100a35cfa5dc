import { Schema } from "effect"
import { type AnyGame, define, refuse } from "../../../../src/entries/games.ts"

const State = Schema.Struct({ grains: Schema.Array(Schema.Int), moves: Schema.Int })
export type Dusty = typeof State.Type

export const stirred = ({ grains, moves }: Dusty, by: number, more = 0): Dusty => ({
  grains: grains.map((grain) => Math.imul(grain ^ grain >>> 15, 0x2c1b3c6d) + by | 0),
  moves: moves + more
})

/** Every rule changes the whole state, so any difference takes over a kilobyte. */
export const Dust: AnyGame = define({
  name: "dust",
  version: 1,
  tickRate: 20,
  ordering: "tick",
  seats: { min: 1, max: 8 },
  prediction: { publicActions: true },
  State,
  Input: Schema.Int,
  Action: Schema.String,
  initial: () => ({ grains: Array.from({ length: 300 }, (_, at) => at), moves: 0 }),
  join: (state, seat, { name }) => stirred(state, seat + name.length),
  leave: (state, seat) => stirred(state, -seat),
  away: (state, seat) => stirred(state, 10 * seat),
  back: (state, seat) => stirred(state, 20 * seat),
  step: (state, inputs) => stirred(state, inputs.reduce((sum, { input, seat }) => 3 * sum + input * seat | 0, 1)),
  onAction: (state, word, seat) => word === "no" ? refuse("No.") : stirred(state, word.length * seat, 1),
  view: (state) => state,
  outcome: () => ({ standings: [], winner: null, over: false })
})
