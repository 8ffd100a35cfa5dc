/** The errors of `hostless/client`. */
import type { ActionFailure } from "../../core/client/session/ActionQueue.ts"
import type { Refusal } from "../../core/client/session/State.ts"

/** Why a connection, a seat, an input or an action failed. */
export type ClientErrorReason =
  | "unreachable"
  | "key"
  | "origin"
  | "busy"
  | "game"
  | Exclude<Refusal, "outdated">
  | ActionFailure["reason"]

/** Branch on `reason`. If the rules refused an action, `message` is their own text. */
export class ClientError extends Error {
  override readonly name = "ClientError"

  /** Set with the reason `version` if the game has been updated. Reloading the page then returns to the same seat. */
  declare readonly isOutdated?: true

  constructor(readonly reason: ClientErrorReason, message: string) {
    super(message)
  }
}

/** A room that ends with an `outdated` error gets that status. Its reason is `version`, which released apps know. */
export const refusalError = (reason: ClientErrorReason | "outdated", message: string): ClientError =>
  reason === "outdated"
    ? Object.assign(new ClientError("version", message), { isOutdated: true as const })
    : new ClientError(reason, message)
