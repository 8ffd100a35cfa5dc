/** The checks of options that a node and a client share. */
import type { Schema } from "effect"
import { faultIn } from "../../../protocol/described/Description.ts"
import { optionLimits, roomOptions } from "../../../protocol/ForClients.inlined.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import { checkBy, type ProblemOf } from "../../data/NormalForm.ts"
import type { AnyRules } from "../Rules.ts"

const isRecord = (value: unknown): value is object => Object.prototype.toString.call(value) === "[object Object]"

/** An option that is `undefined` keeps its default. Anything but a record stays as it is, to be refused. */
export const withoutUnset = (options: RoomOptions | undefined): RoomOptions | undefined =>
  isRecord(options) ? Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined)) : options

/** The rest of a client's largest message is for the request that carries them. */
const optionsBytesMax = 15_360

/** Why no message can carry these options, or null. A game's schema may allow more. */
export const limitProblem = (options: unknown): string | null => {
  const fault = faultIn(roomOptions, options, true)
  if (fault !== null) return `options are ${optionLimits}${fault && `, but ${fault.slice(1)} is not`}`
  const { length } = encodeBody(options, "msgpack")
  return length > optionsBytesMax ? `options have ${length} bytes, but the limit is ${optionsBytesMax}` : null
}

/** A sentence that says why the game does not accept them, or null. */
export const choiceProblem = (
  { playerOptions }: Pick<AnyRules, "playerOptions">,
  given: unknown,
  problemsBy: (Options: Schema.Schema.AnyNoContext) => ProblemOf
): string | null => {
  if (playerOptions === undefined) return "This game defines no PlayerOptions."
  if (!isRecord(given)) return `A player's options are ${optionLimits}.`
  const excess = limitProblem(given)
  if (excess !== null) return `A player's ${excess}.`
  const all = { ...playerOptions.defaults, ...given }
  const checked = checkBy("player's choice", all, problemsBy(playerOptions.Options))
  return typeof checked === "string" ? checked : null
}

export const roomOptionsProblem = (problem: string): string => `Invalid room options: ${problem}`

/** Whether a node has refused a seat because the options of the room or of the player do not match their schema. */
export const isOptionsProblem = (detail: string): boolean =>
  /^(?:Invalid room options:|The player's choice does not match)/.test(detail)
