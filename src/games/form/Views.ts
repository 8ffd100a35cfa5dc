/** The rules that only read. They get the game's own state, so nothing else in an envelope can reach a client through them. */
import type { SeatId } from "../../protocol/Ids.ts"
import type { Envelope } from "../../protocol/RuleEnvelope.ts"
import { stateKey } from "../../protocol/StateKey.ts"
import type { AnyGame, Bot, Outcome } from "../Contract.ts"
import { copyOf } from "../Mutations.ts"
import { changed } from "./Drafts.ts"
import type { Form } from "./Form.ts"
import type { Move } from "./Transitions.ts"

const undecided: Outcome = { standings: [], winner: null, over: false }

const leaderOf = (standings: Outcome["standings"]): SeatId | null => {
  const best = Math.max(...standings.map(({ score }) => score))
  const leaders = standings.filter(({ score }) => score === best)
  return leaders.length === 1 ? leaders[0]!.seat : null
}

const outcomeOf = (form: Form, { [stateKey]: state, result, seats }: Envelope): Outcome => {
  const scores = state === null ? undefined : result?.scores ?? form.scores?.(state)
  if (scores === undefined && result === null) return undecided
  const standings = seats.map((seat) => ({ seat, score: scores?.[seat] ?? 0, gamesWon: 0 }))
  if (result === null) return { standings, winner: null, over: false }
  const { winner = scores === undefined ? null : leaderOf(standings) } = result
  return { standings, winner, over: true }
}

const botOf = (think: NonNullable<Form["bot"]>): Bot<unknown, unknown> => ({
  start: null,
  think: (view, seat, kept, random, privateView = null) => {
    const memory = kept ?? {}
    const thought = view === null ? null : think({ view, privateView, seat, random, memory })
    const { input = null, ...action } = thought as { readonly input?: unknown } | null ?? {}
    return Object.keys(action).length === 0 ? { input, memory } : { input, memory, action }
  }
})

const predictionOf =
  (predictions: NonNullable<Form["predictMoves"]>): NonNullable<AnyGame["predictAction"]> =>
  (view, { arg, move }: Move, seat, privateView) => {
    const predict = Object.hasOwn(predictions, move) ? predictions[move] : undefined
    if (predict === undefined || view === null) return { view, privateView }
    return changed({ view, privateView, seat }, (seen) => predict(seen, copyOf(arg)))
  }

/** A game has no state before `setup`, and its view is then null. */
export const viewRules = (form: Form): Partial<AnyGame> => {
  const { ahead, bot, invariant, predict, predictMoves, predictPrivate, privateView, summary, view } = form
  const ofState =
    <Rest extends ReadonlyArray<unknown>>(rule: (state: unknown, ...rest: Rest) => unknown) =>
    (envelope: Envelope, ...rest: Rest): unknown =>
      envelope[stateKey] === null ? null : rule(envelope[stateKey], ...rest)
  return {
    view: ofState(view ?? ((state) => state)),
    outcome: (envelope) => outcomeOf(form, envelope),
    ...privateView && { privateView: ofState(privateView) },
    ...summary && { summary: ofState(summary) },
    ...invariant &&
      { invariant: ({ [stateKey]: state }: Envelope, seats) => state === null || invariant(state, seats) },
    ...ahead && { ahead: (seen) => seen === null ? null : ahead(seen) },
    ...predict && { predict: (seen, seat, inputs) => seen === null ? null : predict(seen, seat, inputs) },
    ...predictPrivate && { predictPrivate },
    ...predictMoves && { predictAction: predictionOf(predictMoves) },
    ...bot && { bot: botOf(bot) }
  }
}
