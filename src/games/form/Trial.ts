/** Runs `setup` once when a game is defined, so that its mistakes appear at once and not when the first match starts. */
import { stateOf } from "../../core/Commands.ts"
import { findNotPlain, statePath } from "../../core/Plain.ts"
import { optionRulesOf } from "../../core/Rules.ts"
import { forTest } from "../../core/SecretRandom.ts"
import { asStored } from "../../core/StoredForm.ts"
import { schemaProblem } from "../../protocol/SchemaProblem.ts"
import { stateKey } from "../../protocol/StateKey.ts"
import type { AnyGame } from "../Contract.ts"
import { invalid } from "./Mistakes.ts"
import { effectSchema, type Plan } from "./Plan.ts"

/** Only the parts of a room that a context reads. */
const roomOf = (plan: Plan, game: AnyGame): object => {
  const options = optionRulesOf(game)?.defaults ?? {}
  const players = Array.from({ length: plan.hasLobby ? plan.playersFor(options).min : 0 }, (_, at) => at + 1)
  return {
    clock: 0,
    options,
    match: plan.hasLobby ? { stage: "playing", players, ready: [] } : null,
    seats: players.map((seat) => ({ seat, profile: { name: `Player ${seat}`, color: "#000000" }, awaySince: null }))
  }
}

const problemOf = (plan: Plan, game: AnyGame): string | null => {
  const { form } = plan
  const room = roomOf(plan, game)
  const first = game.initial(0, undefined, forTest(0))
  const envelope = asStored(stateOf(Reflect.apply(game.setup!, game, [first, room]))) as typeof first
  const found = findNotPlain(envelope)
  if (found !== null) return `after setup, ${statePath(found.path)} is ${found.what}, which is not plain data`
  const mismatch = schemaProblem(effectSchema(form.State)!, envelope[stateKey], true)
  if (mismatch !== null) return `the result of setup does not match the State schema: ${mismatch}`
  const shown = form.View && schemaProblem(effectSchema(form.View)!, game.view(envelope), true)
  return shown ? `the result of view does not match the View schema: ${shown}` : null
}

/** Rules that need accounts or a preparation cannot run yet. */
export const trySetup = (plan: Plan, game: AnyGame): void => {
  const { form } = plan
  if (form.AccountData !== undefined || form.prepare !== undefined) return
  let problem: string | null
  try {
    problem = problemOf(plan, game)
  } catch (cause) {
    throw invalid(form, `starting it threw ${cause}`, { cause })
  }
  if (problem !== null) throw invalid(form, problem)
}
