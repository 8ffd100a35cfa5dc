/** Tells one edition of a game's code from another, even if the developer has not raised its `version`. */
import type { Schema } from "effect"
import { hash } from "../../data/StateHash.ts"
import type { AnyRules } from "../../room/Rules.ts"
import { limitMs } from "./TimeLimit.ts"

/** What the loader of a game knows about its code. It changes when the rules are reloaded. */
export interface Source {
  readonly digest: string
  /** See `RulesId`. Missing if the rules can be reloaded. */
  readonly fingerprint?: string | undefined
  readonly State?: Schema.Schema.AnyNoContext
}

/** Registered symbols, because the loader may be in another bundle than the node. */
const sourceKey = Symbol.for("hostless/Source")
const fatalKey = Symbol.for("hostless/Fatal")

export const withSource = <Game extends object>(game: Game, source: () => Source): Game => (
  { ...game, [sourceKey]: source }
)

export const sourceOf = (game: object): Source | undefined =>
  (game as Record<symbol, (() => Source) | undefined>)[sourceKey]?.()

const digests = new WeakMap<object, string>()

/** Without a loader, only the text of the rules themselves is known, and not that of the functions that they call. */
const digestOf = (game: AnyRules): string => {
  return digests.get(game) ?? digests.set(game, hash(Object.values(game.written).map(String)).toString(16)).get(game)!
}

/** It includes the time limit, because a rule that was only slow deserves another try under a longer one. */
export const revisionOf = (game: AnyRules & { readonly version?: number }): string =>
  `${game.version}-${(sourceOf(game)?.digest ?? digestOf(game)).slice(0, 16)}-${limitMs()}`

/** An error that ends its room instead of suspending it. */
export const fatal = (message: string): Error => Object.defineProperty(new Error(message), fatalKey, { value: true })

export const isFatal = (thrown: unknown): boolean => thrown instanceof Error && fatalKey in thrown
