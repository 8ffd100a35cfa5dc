/**
 * The game that GOLDEN_GAME names. A built-in one has unchanged rules and stored data. Only its standings differ, so that
 * they do not depend on when they are read: they include players who are away, as all are after a restart.
 */
import { Gather, Raftian } from "hostless/games"
import tally from "./tally.js"

/** @typedef {import("hostless/games").AnyGame} AnyGame */

/** @param {Record<string, { gamesWon: number, score?: number, hp?: number }>} bySeat */
const outcomeOf = (bySeat) => ({
  standings: Object.entries(bySeat).map(([seat, { gamesWon, hp, score }]) => (
    { seat: /** @type {never} */ (Number(seat)), score: score ?? hp ?? 0, gamesWon }
  )),
  winner: null,
  over: false
})

/** Players keep moving, and may score, until the node notices that they are gone. @type {WeakMap<object, never>} */
const scoresAtLastInput = new WeakMap()

/** @param {import("hostless/games").GatherState} state */
const scoresOf = (state) => scoresAtLastInput.get(state) ?? state.scoreboard

/** @param {import("hostless/games").GatherState} from @param {import("hostless/games").GatherState} next */
const withScoresOf = (from, next) => {
  scoresAtLastInput.set(next, /** @type {never} */ (scoresOf(from)))
  return next
}

/** @type {typeof Gather} */
const gather = {
  ...Gather,
  step: (state, inputs, ...rest) => {
    const next = Gather.step(state, inputs, ...rest)
    return inputs.length > 0 ? next : withScoresOf(state, next)
  },
  away: (state, ...rest) => withScoresOf(state, Gather.away?.(state, ...rest) ?? state),
  outcome: (state) => outcomeOf(scoresOf(state))
}

/** Its bots do not pause between moves, or a snapshot would take half an hour. @type {AnyGame} */
const raftian = {
  ...Raftian,
  outcome: (state) => outcomeOf(state.cities),
  bot: {
    start: null,
    think: (view, seat, _, random) =>
      Raftian.bot?.think(view, seat, { waits: 0, phase: view.phase.name }, random) ?? { input: null, memory: null }
  }
}

/** @type {Record<string, AnyGame>} */
const games = { gather, raftian, tally }

export default /** @type {AnyGame} */ (games[process.env["GOLDEN_GAME"] ?? "gather"])
