/**
 * The game that GOLDEN_GAME names. A built-in one has unchanged rules and stored data. Only its standings differ, so that
 * they do not depend on when they are read: they include players who are away, as all are after a restart.
 */
import { game, Gather, Raftian, withoutDraft } from "hostless/games"
import tally from "./tally.js"

/** @typedef {import("hostless/games").AnyGame} AnyGame */

/** @param {Record<string, { gamesWon: number, score?: number, hp?: number }>} bySeat */
const standingsOf = (bySeat) =>
  Object.entries(bySeat).map(([seat, { gamesWon, hp, score }]) => ({
    seat: Number(seat),
    score: score ?? hp ?? 0,
    gamesWon
  }))

/**
 * Players keep moving, and may score, until the node notices that they are gone. The key is the state's JSON, because an
 * update copies the state.
 * @type {Map<string, never>}
 */
const scoresAtLastInput = new Map()

/** @param {import("hostless/games").GatherState} state */
const scoresOf = (state) => scoresAtLastInput.get(JSON.stringify(state)) ?? state.scoreboard

/** @param {import("hostless/games").GatherState} from @param {import("hostless/games").GatherState} next */
const withScoresOf = (from, next) => {
  scoresAtLastInput.set(JSON.stringify(next), /** @type {never} */ (scoresOf(from)))
  return next
}

/** @type {any} */
const [former] = Gather.definition.formerRules ?? []

/** @param {import("hostless/games").GatherState} state @param {ReadonlyArray<unknown>} inputs */
const step = (state, inputs) => {
  const next = former.step(state, inputs)
  return inputs.length > 0 ? next : withScoresOf(state, next)
}

/** @param {import("hostless/games").GatherState} state @param {number} seat */
const away = (state, seat) => withScoresOf(state, former.away(state, seat))

const vary = /** @type {(definition: Record<string, any>) => AnyGame} */ (game)

const gather = vary({
  ...Gather.definition,
  step: withoutDraft(step),
  away: withoutDraft((/** @type {any} */ state, /** @type {any} */ { seat }) => away(state, seat)),
  scores: (/** @type {any} */ state) => standingsOf(scoresOf(state)),
  roundWinner: undefined,
  formerRules: [{ ...former, step, away }]
})

/** Its bots do not pause between moves, or a snapshot would take half an hour. */
const raftian = vary({
  ...Raftian.definition,
  scores: (/** @type {any} */ state) => standingsOf(state.cities),
  roundWinner: undefined,
  bot: (/** @type {import("hostless/games").BotContext} */ ctx) =>
    Raftian.definition.bot?.({ ...ctx, memory: { last: { waits: 0, phase: ctx.view.phase.name } } })
})

/** @type {Record<string, AnyGame>} */
const games = { gather, raftian, tally }

export default /** @type {AnyGame} */ (games[process.env["GOLDEN_GAME"] ?? "gather"])
