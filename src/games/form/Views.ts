/** The rules that only read. They get the game's own state, so nothing else in an envelope can reach a client through them. */
import type { SeatId } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import type { Envelope } from "../../protocol/RuleEnvelope.ts"
import { stateKey } from "../../protocol/StateKey.ts"
import type { AnyGame, Outcome } from "../Game.ts"
import { mutableCopy, Twin } from "../twin/Twin.ts"
import type { Form } from "./Form.ts"
import type { Move } from "./Transitions.ts"

/** The first of a ranked list, unless the second is its equal. */
const firstOf = ([first, second]: Outcome["standings"]): SeatId | null =>
  first === undefined || (second?.score === first.score && second.gamesWon === first.gamesWon) ? null : first.seat

const leaderOf = (standings: Outcome["standings"]): SeatId | null => {
  const best = Math.max(...standings.map(({ score }) => score))
  const leaders = standings.filter(({ score }) => score === best)
  return leaders.length === 1 ? leaders[0]!.seat : null
}

/** A list is in the game's own order, and a record in that of the seats. */
const standingsOf = (scores: ReturnType<NonNullable<Form["scores"]>>, seats: Envelope["seats"]): Outcome["standings"] =>
  Array.isArray(scores)
    ? scores.map(({ gamesWon = 0, score, seat }) => ({ seat, score, gamesWon }))
    : seats.map((seat) => ({ seat, score: (scores as Readonly<Record<string, number>>)[seat] ?? 0, gamesWon: 0 }))

const outcomeOf = (form: Form, { [stateKey]: state, result, seats }: Envelope): Outcome => {
  const scores = state === null ? undefined : result?.scores ?? form.scores?.(state)
  if (result === null) {
    const winner = state === null ? null : form.roundWinner?.(state) as SeatId | null | undefined ?? null
    return { standings: scores === undefined ? [] : standingsOf(scores, seats), winner, over: false }
  }
  const standings = standingsOf(scores ?? {}, seats)
  const { winner = scores === undefined ? null : (Array.isArray(scores) ? firstOf : leaderOf)(standings) } = result
  return { standings, winner, over: true }
}

const botOf = (think: NonNullable<Form["bot"]>): NonNullable<AnyGame["bot"]> => (ctx) => {
  const { input = null, ...action } = (ctx.view === null ? null : think(ctx)) as { readonly input?: unknown } | null ??
    {}
  return Object.keys(action).length === 0 ? { input } : { input, action }
}

const predictionOf = (predictions: NonNullable<Form["predictMoves"]>): NonNullable<AnyGame["predictMove"]> => {
  // A client's successive views share most of their objects.
  const twin = new Twin()
  return (view, { arg, move }: Move, seat, privateView) => {
    const predict = Object.hasOwn(predictions, move) ? predictions[move] : undefined
    if (predict === undefined || view === null) return { view, privateView }
    return twin.change({ view, privateView, seat }, (seen) => predict(seen, mutableCopy(arg)))
  }
}

/** A view that keeps its identity is not sent again. */
const onceEach = (lobbyView: NonNullable<Form["lobbyView"]>): NonNullable<AnyGame["lobbyView"]> => {
  const views = new WeakMap<RoomOptions, unknown>()
  return (options) => views.get(options) ?? views.set(options, lobbyView({ ...options })).get(options)
}

/** A game has no state before `setup`, and its view is then null. */
export const viewRules = (form: Form): Pick<AnyGame, "outcome" | "view"> & Partial<AnyGame> => {
  const { ahead, bot, invariant, lobbyView, predict, predictMoves, predictPrivate, privateView, summary, view } = form
  const ofState =
    <Rest extends ReadonlyArray<unknown>>(rule: (state: unknown, ...rest: Rest) => unknown) =>
    (envelope: Envelope, ...rest: Rest): unknown =>
      envelope[stateKey] === null ? null : rule(envelope[stateKey], ...rest)
  return {
    view: ofState(view ?? ((state) => state)),
    outcome: (envelope) => outcomeOf(form, envelope),
    ...lobbyView && { lobbyView: onceEach(lobbyView) },
    ...privateView && { privateView: ofState(privateView) },
    ...summary && { summary: ofState(summary) },
    ...invariant &&
      {
        invariant: ({ [stateKey]: state }: Envelope, seats: ReadonlyArray<number>) =>
          state === null || invariant(state, seats)
      },
    ...ahead && { ahead: (seen) => seen === null ? null : ahead(seen) },
    ...predict && { predict: (seen, seat, inputs) => seen === null ? null : predict(seen, seat, inputs) },
    ...predictPrivate && { predictPrivate },
    ...predictMoves && { predictMove: predictionOf(predictMoves) },
    ...bot && { bot: botOf(bot) }
  }
}
