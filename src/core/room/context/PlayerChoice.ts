/** The checks of options that a node and a client share. */
import type { Schema } from "effect"
import { faultIn } from "../../../protocol/described/Description.ts"
import { optionLimits, roomOptions } from "../../../protocol/ForClients.inlined.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import { checkBy, type ProblemOf } from "../../data/NormalForm.ts"
import type { AnyRules } from "../Rules.ts"

const isRecord = (value: unknown): value is object => Object.prototype.toString.call(value) === "[object Object]"

/** An option that is `undefined` keeps its default. Anything but a record stays as it is, to be refused. */
export const withoutUnset = (options: RoomOptions | undefined): RoomOptions | undefined =>
  isRecord(options) ? Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined)) : options

/** Why no message can carry these options, or null. A game's schema may allow more. */
export const limitProblem = (options: unknown): string | null =>
  faultIn(roomOptions, options, true) === null ? null : `they must be ${optionLimits}`

/** A sentence that says why the game does not accept them, or null. */
export const choiceProblem = (
  { playerOptions }: Pick<AnyRules, "playerOptions">,
  given: unknown,
  problemsBy: (Options: Schema.Schema.AnyNoContext) => ProblemOf
): string | null => {
  if (playerOptions === undefined) return "This game defines no PlayerOptions."
  if (!isRecord(given) || limitProblem(given) !== null) return `A player's options are ${optionLimits}.`
  const all = { ...playerOptions.defaults, ...given }
  const checked = checkBy("player's choice", all, problemsBy(playerOptions.Options))
  return typeof checked === "string" ? checked : null
}

export const roomOptionsProblem = (problem: string): string => `Invalid room options: ${problem}`

/** Whether a node has refused a seat because the options of the room or of the player do not match their schema. */
export const isOptionsProblem = (detail: string): boolean =>
  /^(?:Invalid room options:|The player's choice does not match)/.test(detail)
