// @ts-nocheck -- `define` has no types any more.
/**
 * A game whose scores change only when a player acts, so they do not depend on when they are read. Its bots stop after
 * a few moves. Frozen data was written with these rules and schemas, so never change them.
 */
import { Schema } from "effect"
import { define } from "hostless/games"

/** @typedef {{ readonly scores: Readonly<Record<string, number>> }} State */

/** @param {State} state @param {number} seat @param {number} points @returns {State} */
const add = ({ scores }, seat, points) => ({ scores: { ...scores, [seat]: (scores[seat] ?? 0) + points } })

/** @param {"tick" | "committed"} ordering */
export const tally = (ordering) =>
  define({
    name: "tally",
    version: 1,
    tickRate: 10,
    ordering,
    seats: { min: 1, max: 8 },
    State: Schema.Struct({ scores: Schema.Record({ key: Schema.String, value: Schema.Int }) }),
    Input: Schema.Int,
    Action: Schema.TaggedStruct("add", { points: Schema.Int }),
    /** @returns {State} */
    initial: () => ({ scores: {} }),
    join: (state, seat) => add(state, seat, 0),
    leave: (state) => state,
    step: (state, inputs) => inputs.reduce((next, { input, seat }) => add(next, seat, input), state),
    onAction: (state, { points }, seat) => add(state, seat, points),
    view: (state) => state,
    outcome: ({ scores }) => ({
      standings: Object.entries(scores).map(([seat, score]) => (
        { seat: /** @type {never} */ (Number(seat)), score, gamesWon: 0 }
      )),
      winner: null,
      over: false
    }),
    bot: {
      start: 0,
      // A few inputs, and then an action that takes the score past 1,000.
      think: (_view, seat, moves) => ({
        input: moves < 4 + seat ? moves + 1 : null,
        action: moves === 4 + seat ? { _tag: /** @type {const} */ ("add"), points: 1_000 } : undefined,
        memory: moves + 1
      })
    }
  })
