/** Decides who may play. The node or gateway that serves a client asks it, before the client gets a view or a seat. */
import { Context, type Effect, Schema } from "effect"
import { DetailedError } from "../node/DetailedError.ts"

/**
 * A client was not admitted.
 * - `refused`: the token is not good enough. The client gets `detail` and gives up.
 * - `failed`: the token could not be checked. `detail` is logged, and a client that was playing tries again.
 */
export class AuthError
  extends DetailedError<AuthError>()("AuthError", { reason: Schema.Literal("refused", "failed") })
{}

export interface AuthRequest {
  /** What the client has passed to `connect`, or null. */
  readonly token: string | null
  /** The room that the client asks for. Null if it only wants to list rooms, look up a code or find a match. */
  readonly room: string | null
}

/** A player who has been admitted. */
export interface SignedIn<Data = unknown> {
  /** Up to 255 characters that never change. The player's seats belong to it. */
  readonly id: string
  /** Up to 24 characters. @default the name that the client has chosen */
  readonly name?: string | undefined
  /** Up to 1,024 bytes of plain data for the rules' `join`. It becomes part of the room's log. @default null, or `{}` */
  readonly data?: Data | undefined
  /** When the token expires. The client is asked for a new one before then. @default never */
  readonly expiresAt?: Date | undefined
}

export interface AccountsService {
  /** Runs for each connection, each room and each renewed token. It is interrupted after 10 s. */
  readonly authenticate: (request: AuthRequest) => Effect.Effect<SignedIn, AuthError>
  /** Set if `authenticate` refuses everybody, because the server has guests and no `onAuth`. */
  readonly admitsOnlyGuests?: boolean
}

/** Null, the default, admits every client that has the key, as a player of its own. */
export class Accounts extends Context.Reference<Accounts>()("hostless/Accounts", {
  defaultValue: (): AccountsService | null => null
}) {}
