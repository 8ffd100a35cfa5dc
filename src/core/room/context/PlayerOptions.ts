/** Checks the options that a player brings to a seat. */
import { foreignOf } from "../../../protocol/ForeignMark.ts"
import { optionLimits, RoomOptions } from "../../../protocol/Match.ts"
import { check, fitsExactly } from "../../data/ClientValues.ts"
import type { AnyRules } from "../Rules.ts"

/** A sentence that says why the game does not accept them, or null. With `isLogged`, they come from a log or a room. */
export const playerOptionsProblem = (
  { playerOptions }: Pick<AnyRules, "playerOptions">,
  given: unknown,
  isLogged = false
): string | null => {
  if (playerOptions === undefined) return "This game defines no PlayerOptions."
  if (!fitsExactly(RoomOptions, given)) {
    return `A player's options are ${optionLimits}.`
  }
  const { defaults, Options } = playerOptions
  const all = { ...defaults, ...given as RoomOptions }
  // Stored options may have unnamed fields that their library keeps.
  const isKept = isLogged && foreignOf(Options.ast)?.accepts(all, false, undefined) === true
  const checked = check("player's choice", all, isKept ? undefined : Options)
  return typeof checked === "string" ? checked : null
}
