/** The rules that only read. They get the game's own state, so nothing else in an envelope can reach a client through them. */
import type { RoomOptions } from "../../protocol/Match.ts"
import type { Envelope } from "../../protocol/RuleEnvelope.ts"
import { stateKey } from "../../protocol/StateKey.ts"
import type { AnyGame } from "../Game.ts"
import { mutableCopy, Twin } from "../twin/Twin.ts"
import type { Form } from "./Form.ts"
import { outcomeOf } from "./Results.ts"
import type { Move } from "./Transitions.ts"

/** Out of turn, a bot makes no move, so it only thinks if it has an input to give. */
const botOf = (think: NonNullable<Form["bot"]>, hasInput: boolean): NonNullable<AnyGame["bot"]> => (ctx) => {
  const { mayMove = true, view } = ctx
  const thought = view === null || !(mayMove || hasInput) ? null : think(ctx) as { readonly input?: unknown } | null
  const { input = null, ...action } = thought ?? {}
  return !mayMove || Object.keys(action).length === 0 ? { input } : { input, action }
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
    ...bot && { bot: botOf(bot, form.Input !== undefined) }
  }
}
