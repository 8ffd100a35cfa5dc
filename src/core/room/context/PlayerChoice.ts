/** The check of a player's options that a node and a client share. */
import type { Schema } from "effect"
import { faultIn } from "../../../protocol/described/Description.ts"
import { optionLimits, roomOptions } from "../../../protocol/ForClients.inlined.ts"
import { checkBy, type ProblemOf } from "../../data/NormalForm.ts"
import type { AnyRules } from "../Rules.ts"

/** A sentence that says why the game does not accept them, or null. */
export const choiceProblem = (
  { playerOptions }: Pick<AnyRules, "playerOptions">,
  given: unknown,
  problemsBy: (Options: Schema.Schema.AnyNoContext) => ProblemOf
): string | null => {
  if (playerOptions === undefined) return "This game defines no PlayerOptions."
  const isRecord = Object.prototype.toString.call(given) === "[object Object]"
  if (!isRecord || faultIn(roomOptions, given, true) !== null) return `A player's options are ${optionLimits}.`
  const all = { ...playerOptions.defaults, ...given as object }
  const checked = checkBy("player's choice", all, problemsBy(playerOptions.Options))
  return typeof checked === "string" ? checked : null
}

export const roomOptionsProblem = (problem: string): string => `Invalid room options: ${problem}`

/** Whether a node has refused a seat because the options of the room or of the player do not match their schema. */
export const isOptionsProblem = (detail: string): boolean =>
  /^(?:Invalid room options:|The player's choice does not match)/.test(detail)
