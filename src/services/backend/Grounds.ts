/** What a refusal of `jwtAuth`, or an `AuthError`, reports to the node besides the reason that the player sees. */

export interface Grounds {
  /** The cause of the refusal, which is logged. The client does not get it. */
  readonly why: string
  /** The refusal may be due to a clock or a new key. A client tries again for as long as its earlier token is valid. */
  readonly isTemporary?: boolean
}

/** A registered symbol, because the server file and the program each have a copy of this module. */
const key: unique symbol = Symbol.for("hostless/Grounds")

/** Adds the grounds to a new refusal, in place. */
export const withGrounds = <A extends object>(refusal: A, grounds: Grounds | undefined): A =>
  Object.assign(refusal, { [key]: grounds })

export const groundsIn = (refusal: unknown): Grounds | undefined => Object(refusal)[key]
