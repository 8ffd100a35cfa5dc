/** What a refusal of `jwtAuth` reports to the node, besides the reason that the player sees. */
import type { Refusal } from "../core/Rules.ts"

/** See `AuthError`. */
export interface Grounds {
  readonly why: string
  readonly isTemporary?: boolean
}

/** A registered symbol, because the server file and the program each have a copy of this module. */
const key: unique symbol = Symbol.for("hostless/Grounds")

export const withGrounds = (refusal: Refusal, grounds: Grounds): Refusal => Object.assign({ [key]: grounds }, refusal)

export const groundsIn = (refusal: unknown): Grounds | undefined => Object(refusal)[key]
