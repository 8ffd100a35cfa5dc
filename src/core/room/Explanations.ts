/**
 * Tells a client why the game's schemas refuse its value, in the words of a client that has the rules. A page that has only
 * the game's description leaves those checks to its node.
 */
import { reasonLengthMax, type Result } from "../../protocol/Action.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { check, problemsBy } from "../data/ClientValues.ts"
import { type ActionRules, notAnAction } from "./Actions.ts"
import { roomOptionsProblem } from "./context/PlayerChoice.ts"
import { moveProblem } from "./context/RuleNames.ts"
import { type AnyRules, optionRulesOf } from "./Rules.ts"

/** Names the field at fault. Null if the action is valid, or if a filter has thrown, which is not for players to read. */
export const actionProblem = ({ Action, actionBytesMax }: ActionRules, action: unknown): string | null => {
  let hasThrown = false
  const checked = check("action", action, Action, actionBytesMax, () => hasThrown = true)
  return typeof checked === "string" && !hasThrown ? moveProblem(action, checked) : null
}

/** The result of a batch, with the field at fault in each refusal by the `Action` schema. The room stores no such detail. */
export const explained = (rules: ActionRules, actions: ReadonlyArray<unknown>, result: Result): Result =>
  !result.refusals?.some(([, reason]) => reason === notAnAction) ? result : {
    ...result,
    refusals: result.refusals.map(([at, reason]) => {
      const problem = reason === notAnAction ? actionProblem(rules, actions[at]) : null
      return [at, problem?.slice(0, reasonLengthMax) ?? reason]
    })
  }

/** Why a room cannot be opened with these options, which are invalid. */
export const optionsProblem = (rules: Pick<AnyRules, "match" | "options">, options: RoomOptions): string => {
  const Options = optionRulesOf(rules)?.Options
  if (Options === undefined) return roomOptionsProblem("the game has no options")
  try {
    return roomOptionsProblem(problemsBy(Options)(options) ?? "the game does not accept them")
  } catch {
    return roomOptionsProblem("they could not be checked")
  }
}
