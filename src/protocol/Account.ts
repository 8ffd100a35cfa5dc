/** A player whom the developer's `onAuth` has admitted. The token that proved it stays on the node that checked it. */
import { Schema } from "effect"

/** The limit of OpenID Connect's `sub`. */
export const accountIdLengthMax = 255

export const Account = Schema.Struct({
  id: Schema.String.pipe(Schema.minLength(1), Schema.maxLength(accountIdLengthMax)),
  data: Schema.Unknown
})
export type Account = typeof Account.Type
