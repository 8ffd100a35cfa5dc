/** A player whom the developer's `onAuth` has admitted. The token that proved it stays on the node that checked it. */
import { Schema } from "effect"
import { optional } from "./Optional.ts"
import { PlayerRecord } from "./Players.ts"

/** The limit of OpenID Connect's `sub`. */
export const accountIdLengthMax = 255

/** The most aliases that an account brings into rooms. */
export const aliasesMax = 512

const AccountId = Schema.String.pipe(Schema.minLength(1), Schema.maxLength(accountIdLengthMax))

export const Account = Schema.Struct({
  id: AccountId,
  data: Schema.Unknown,
  /** Set if the game remembers its players. */
  record: optional(PlayerRecord),
  /** The alias by which the room knows this account, if any. See `core/room/Aliases`. */
  guest: optional(AccountId)
})
export type Account = typeof Account.Type
