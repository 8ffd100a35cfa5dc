/** The errors of `hostless/client`. */
import type { ActionFailure } from "../../core/client/session/ActionQueue.ts"
import type { Refusal } from "../../protocol/Subscription.ts"

/** Why a connection, a seat, an input or an action failed. */
export type ClientErrorReason =
  | "unreachable"
  | "key"
  | "origin"
  | "busy"
  | "game"
  | Refusal
  | ActionFailure["reason"]

/** Branch on `reason`. If the rules refused an action, `message` is their own text. */
export class ClientError extends Error {
  override readonly name = "ClientError"

  constructor(readonly reason: ClientErrorReason, message: string) {
    super(message)
  }

  /** Whether the reason is `outdated`: the game or hostless has been updated. A reloaded page returns to the same seat. */
  get isOutdated(): boolean {
    return this.reason === "outdated"
  }
}
