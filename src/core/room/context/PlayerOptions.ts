/** Checks the options that a player brings to a seat. */
import { foreignOf } from "../../../protocol/ForeignMark.ts"
import { problemsBy } from "../../data/ClientValues.ts"
import type { AnyRules } from "../Rules.ts"
import { choiceProblem } from "./PlayerChoice.ts"

/** A sentence that says why the game does not accept them, or null. With `isLogged`, they come from a log or a room. */
export const playerOptionsProblem = (
  rules: Pick<AnyRules, "playerOptions">,
  given: unknown,
  isLogged = false
): string | null =>
  choiceProblem(rules, given, (Options) => (all) => {
    // Stored options may have unnamed fields that their library keeps.
    const isKept = isLogged && foreignOf(Options.ast)?.accepts(all, false, undefined) === true
    return isKept ? null : problemsBy(Options)(all)
  })
