/** Checks an action before it is sent. */
import { encodeBody } from "../../protocol/Frame.ts"
import { checkBy, type ProblemOf } from "../data/NormalForm.ts"
import { moveProblem } from "./context/RuleNames.ts"

export interface ActionChecks {
  /** Checks the game's `Action` schema. Without it, the room does. */
  readonly problemOf?: ProblemOf | undefined
  /** The game's `actionBytesMax`. */
  readonly bytesMax?: number | undefined
}

/** A copy of the action in normal form, with its size, or what is wrong with it. */
export const sendableBy = (
  action: unknown,
  { bytesMax, problemOf }: ActionChecks
): { readonly action: unknown; readonly bytes: number } | string => {
  const checked = checkBy("action", action, problemOf, bytesMax)
  return typeof checked === "string"
    ? moveProblem(action, checked)
    : { action: checked.value, bytes: encodeBody(checked.value, "msgpack").length }
}
