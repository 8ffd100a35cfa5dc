/** A request for one page of stored rooms, in order of name. A room has to meet every condition that is given. */
import { Schema } from "effect"
import { Account } from "./Account.ts"
import { RoomId } from "./Ids.ts"
import { optional } from "./Optional.ts"

export const ArchiveQuery = Schema.Struct({
  after: Schema.NullOr(RoomId),
  limit: Schema.Int.pipe(Schema.between(1, 10_000)),
  /** The account has a seat, or one is reserved for it. */
  account: optional(Account.fields.id),
  /** The account has or once had a seat. */
  pastAccount: optional(Account.fields.id),
  /** The storage does not know which rooms are awake, so `asleep` includes those. */
  status: optional(Schema.Literal("asleep", "suspended", "over"))
})
export type ArchiveQuery = typeof ArchiveQuery.Type
