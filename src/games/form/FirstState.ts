/** Runs `setup` once when a game is defined, so that its mistakes appear at once and not when the first match starts. */
import { findNotPlain, statePath } from "../../core/data/Plain.ts"
import { forTest } from "../../core/data/SecretRandom.ts"
import { callOn } from "../../core/room/Applying.ts"
import { optionRulesOf } from "../../core/room/Rules.ts"
import { currentEdition, type RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { Envelope } from "../../protocol/RuleEnvelope.ts"
import { schemaProblem } from "../../protocol/SchemaProblem.ts"
import { stateKey } from "../../protocol/StateKey.ts"
import type { AnyGame } from "../Game.ts"
import { invalid } from "./Mistakes.ts"
import { notPlainField } from "./PlainSchemas.ts"
import { effectSchema, lenientSchema, type Plan, planOf } from "./Plan.ts"

/** Only the parts of a room that a context reads. */
const roomOf = (plan: Plan, game: AnyGame): RoomState => {
  const options = optionRulesOf(game)?.defaults ?? {}
  const players = Array.from({ length: plan.hasLobby ? plan.playersFor(options).min : 0 }, (_, at) => at + 1)
  const teams = game.queue?.teams ?? null
  return {
    seed: 0,
    clock: 0,
    dated: { dateMs: 0, clock: 0 },
    edition: currentEdition,
    nextSeat: players.length + 1,
    options,
    match: plan.hasLobby ? { stage: "playing", players, ready: [] } : null,
    seats: players.map((seat) => ({
      seat,
      profile: { name: `Player ${seat}`, color: "#000000" },
      awaySince: null,
      ...teams !== null && { team: (seat - 1) % teams + 1 }
    }))
  } as never
}

const problemOf = (plan: Plan, game: AnyGame): string | null => {
  const { form } = plan
  const room = roomOf(plan, game)
  const first = game.initial(0, undefined, forTest(0))
  const envelope = callOn(game, first, ["setup"], room).state as Envelope
  const found = findNotPlain(envelope)
  if (found !== null) return `after setup, ${statePath(found.path)} is ${found.what}, which is not plain data`
  const mismatch = schemaProblem(lenientSchema(form.State)!, envelope[stateKey], true)
  if (mismatch !== null) return `the result of setup does not match the State schema: ${mismatch}`
  const required = notPlainField(lenientSchema(form.State)!, envelope[stateKey])
  if (required !== null) return required
  plan.rewinder?.pointsOf(envelope[stateKey])
  const shown = form.View && schemaProblem(effectSchema(form.View)!, game.view(envelope), true)
  return shown ? `the result of view does not match the View schema: ${shown}` : null
}

/** Rules that need accounts cannot run yet. @throws TypeError that names the mistake. */
export const trySetup = (game: AnyGame): void => {
  const form = game.definition
  if (form.AccountData !== undefined) return
  let problem: string | null
  try {
    problem = problemOf(planOf(form), game)
  } catch (cause) {
    throw invalid(form, `starting it threw ${cause}`, { cause })
  }
  if (problem !== null) throw invalid(form, problem)
}
