/** The part of a room's state that records what the developer's backend has done to it. */
import { Schema } from "effect"
import { Account } from "./Account.ts"
import { reasonLengthMax } from "./Action.ts"
import { Count, type PeerId } from "./Ids.ts"
import { MatchEnd } from "./Match.ts"
import { optional } from "./Optional.ts"
import { bytesUpTo } from "./PlainData.ts"

/** The node of a seat whose player has not connected since the room was created or imported. */
export const noNode = "00000000-0000-0000-0000-000000000000" as PeerId

export const accountsMax = 1_024
export const AccountIds = Schema.Array(Account.fields.id).pipe(Schema.maxItems(accountsMax))

/** The accounts that have lost or given up a seat, oldest first. */
export const FormerAccounts = Schema.Struct({
  ids: AccountIds,
  /** Set once the list has overflowed. */
  isPartial: optional(Schema.Literal(true)),
  /** How often an account has left that was in the list already. */
  repeats: optional(Count)
})

export const keyBytes = 16
export const keysPerPage = 100
export const keyPagesMax = 200

/** The keys of consecutive commands. See `core/room/CommandKeys.ts`. */
export const KeyPage = Schema.Struct({
  /** When the last of them was applied, in milliseconds since 1970. */
  atMs: Count,
  entries: bytesUpTo(keysPerPage * keyBytes),
  reasons: Schema.Array(Schema.String.pipe(Schema.maxLength(reasonLengthMax))).pipe(Schema.maxItems(keysPerPage))
})
export type KeyPage = typeof KeyPage.Type

export const callsMax = 16

export const BackendRecord = Schema.Struct({
  /** The hashes of the requests that created and imported the room, by which a repeat is recognised. */
  created: optional(Count),
  imported: optional(Count),
  /** If set, only these accounts may play or watch. */
  admitted: optional(AccountIds),
  /** Set if everybody may watch nevertheless. */
  isWatchable: optional(Schema.Literal(true)),
  /** Oldest first. */
  keys: optional(Schema.Array(KeyPage).pipe(Schema.maxItems(keyPagesMax))),
  /** The hashes of the keys of the latest calls that ended a match or repaired the state. */
  calls: optional(Schema.Array(Count).pipe(Schema.maxItems(callsMax))),
  /** The latest match that the backend has ended. A game without matches then stays over. */
  finished: optional(Schema.Struct({ round: Count, ...MatchEnd.fields }))
})
export type BackendRecord = typeof BackendRecord.Type
