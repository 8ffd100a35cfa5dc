/** The error of every call of a backend. */
import { Schema } from "effect"
import { optional } from "../../protocol/Optional.ts"
import { DetailedError } from "../node/DetailedError.ts"

/**
 * A call has failed.
 * - `invalid`: the request is wrong. `field` names its wrong part.
 * - `unauthorized`: the backend token is wrong or missing, or the server has none.
 * - `not-found`: there is no such room or seat.
 * - `conflict`: the id or key was used with other contents, or the room's state does not allow the call.
 * - `refused`: the game's `onCommand` has refused, and `detail` is its reason.
 * - `failed`: a rule has failed, so nothing has changed.
 * - `suspended`: the room waits for a fix of its rules.
 * - `limit`: there is no space for another room or key.
 * - `unsupported`: this kind of game or cluster cannot do it.
 * - `unreadable`: the room is stored, but is damaged or cannot be migrated.
 * - `unavailable`: the host or the storage has not answered in time. The call may have taken effect, and is safe to repeat.
 */
export class RoomsError extends DetailedError<RoomsError>()("RoomsError", {
  reason: Schema.Literal(
    "invalid",
    "unauthorized",
    "not-found",
    "conflict",
    "refused",
    "failed",
    "suspended",
    "limit",
    "unsupported",
    "unreadable",
    "unavailable"
  ),
  field: optional(Schema.String)
}) {}
