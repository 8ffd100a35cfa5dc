/** `formerTally.js` as its developer would port it. */
import { game, move, Schema } from "hostless/games"
import { tally as former } from "./formerTally.js"

/** @param {{ scores: Record<string, number> }} state @param {number} seat @param {number} points */
const add = ({ scores }, seat, points) => void (scores[seat] = (scores[seat] ?? 0) + points)

/** @param {"tick" | "committed"} ordering */
export const tally = (ordering, version = 1) =>
  game({
    name: "tally",
    version,
    tickRate: 10,
    ordering,
    State: Schema.Struct({ scores: Schema.Record({ key: Schema.String, value: Schema.Int }) }),
    Input: Schema.Int,
    setup: () => ({ scores: {} }),
    join: (state, { seat }) => add(state, seat, 0),
    step: (state, inputs) => inputs.forEach(({ input, seat }) => add(state, seat, input)),
    moves: { add: move(Schema.Int, (state, points, { seat }) => add(state, seat, points)) },
    scores: ({ scores }) => Object.entries(scores).map(([seat, score]) => ({ seat: Number(seat), score })),
    // A few inputs, and then a move that takes the score past 1,000.
    bot: ({ memory, seat }) => {
      const turn = memory["turns"] = (memory["turns"] ?? 0) + 1
      return turn <= 4 + seat ? { input: turn } : turn === 5 + seat ? { move: "add", arg: 1_000 } : null
    },
    ...version > 1 && { migrations: { 1: (/** @type {object} */ old) => old } },
    formerRules: [former(ordering)]
  })

export default tally("tick")
