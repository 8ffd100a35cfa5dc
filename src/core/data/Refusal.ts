/** The value by which a server file's hook turns somebody away. */

/** A registered symbol, because a server file's bundle may contain its own copy of this module. */
const refusalKey: unique symbol = Symbol.for("hostless/Refusal")

/** The result of `refuse`. */
export interface Refusal {
  readonly [refusalKey]: string
}

/**
 * Refuses a player in `onAuth`, who receives the reason.
 * @example
 * ```ts
 * onAuth: async ({ token }) => await accountOf(token) ?? refuse("Please sign in again.")
 * ```
 */
export const refuse = (reason: string): Refusal => ({ [refusalKey]: String(reason) })

/** The reason if a result is a `Refusal`, otherwise null. */
export const reasonOf = (result: unknown): string | null => (result as Partial<Refusal> | null)?.[refusalKey] ?? null
