/** A player whom the developer's `onAuth` has admitted. The token that proved it stays on the node that checked it. */
import { Schema } from "effect"
import { optional } from "./Optional.ts"
import { PlayerRecord } from "./Players.ts"

/** The limit of OpenID Connect's `sub`. */
export const accountIdLengthMax = 255

const AccountId = Schema.String.pipe(Schema.minLength(1), Schema.maxLength(accountIdLengthMax))

export const Account = Schema.Struct({
  id: AccountId,
  data: Schema.Unknown,
  /** Set if the game remembers its players. */
  record: optional(PlayerRecord),
  /** The guest who has last signed in to this account. The account may take over that guest's seats. */
  guest: optional(AccountId)
})
export type Account = typeof Account.Type
