/** What a node needs to know when a game's rules fail: who hears of it, and whether anybody can deploy a fix. */
import { Context, type Effect } from "effect"

/** A rule has thrown, has returned a state that cannot be stored, or has not returned. */
export interface RuleFailure {
  readonly room: string
  /** Such as `moves.bid` or `step`. */
  readonly rule: string
  /** The event that the rule was applying, such as `{ _tag: "actions", by: 1, actions: ["Qh9"] }`. Null for a view or a bot. */
  readonly event: { readonly _tag: string; readonly [field: string]: unknown } | null
  /** Whatever the rule threw, or an error that describes the problem. */
  readonly error: unknown
  /** The action or join was `refused`, the room was `suspended` or `ended`, or a view was `ignored`. */
  readonly result: "refused" | "suspended" | "ended" | "ignored"
}

/** The server file's `onError`. It fails with a description of its own error. */
export class ErrorHandler extends Context.Reference<ErrorHandler>()("hostless/ErrorHandler", {
  defaultValue: (): ((failure: RuleFailure) => Effect.Effect<unknown, string>) | null => null
}) {}

/** The default describes a player's own node. */
export class Deployment extends Context.Reference<Deployment>()("hostless/Deployment", {
  defaultValue: (): { readonly hasOperator: boolean; readonly isStored: boolean } => (
    { hasOperator: false, isStored: false }
  )
}) {}
