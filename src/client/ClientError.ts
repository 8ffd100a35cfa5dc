/** The errors of `hostless/client`. */
import type { ActionFailure } from "../core/screen/ActionQueue.ts"
import type { Refused } from "../protocol/Session.ts"

/** Why a connection, a seat, an input or an action failed. */
export type ClientErrorReason =
  | "unreachable"
  | "key"
  | "origin"
  | "busy"
  | "game"
  | typeof Refused.Type["reason"]
  | ActionFailure["reason"]

/** Branch on `reason`. If the rules refused an action, `message` is their own text. */
export class ClientError extends Error {
  override readonly name = "ClientError"

  constructor(readonly reason: ClientErrorReason, message: string) {
    super(message)
  }
}
