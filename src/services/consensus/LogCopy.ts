/** A Raft log that `RaftGroupStorage` has set aside. */
import type { Effect } from "effect"
import type { RaftStorageError } from "./RaftStorage.ts"

export interface LogCopy {
  /** Where the copy is stored, for messages. */
  readonly place: string
  readonly remove: Effect.Effect<void, RaftStorageError>
}
