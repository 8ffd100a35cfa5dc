/** What a gateway asks of a runner about the storage as a whole. Each answer has its request's tag. */
import { Schema } from "effect"
import { Nonce } from "./Handshake.ts"
import { Count, PeerId } from "./Ids.ts"
import { Restored } from "./Operation.ts"
import { BackupCounts, Restore } from "./Registry.ts"
import { SignIns, StoreName } from "./Stores.ts"

/** Names an open snapshot, and the runner that holds it. */
export const SnapshotRef = Schema.Struct({ runner: PeerId, id: Nonce })
export type SnapshotRef = typeof SnapshotRef.Type

/**
 * - `backup`: the rooms and the players.
 * - `move`: the replays too. Play has stopped, so they need no snapshot.
 * - `rehearsal`: the rooms that the game continues, the players without their keys, and the start of each replay.
 */
export const Purpose = Schema.Literal("backup", "move", "rehearsal")
export type Purpose = typeof Purpose.Type

/** `after` is the `next` of the store's previous page. */
export const PageRequest = Schema.Struct({ store: StoreName, after: Schema.NullOr(Schema.String), purpose: Purpose })
export type PageRequest = typeof PageRequest.Type

/** The entries whose result is not `restored`, and the number of the others. */
export const RestoredPage = Schema.Struct({
  restored: Count,
  others: Schema.Array(Schema.Struct({ id: Schema.String, result: Restored }))
})
export type RestoredPage = typeof RestoredPage.Type

export const StorageRequest = Schema.Union(
  /** Goes to every runner. It returns once the storage has all that the runner has ordered so far. */
  Schema.TaggedStruct("flush", {}),
  Schema.TaggedStruct("open", {}),
  /** A page may be larger than a message, so its JSON travels in pieces. */
  Schema.TaggedStruct("page", { snapshot: SnapshotRef, page: PageRequest, offset: Count }),
  Schema.TaggedStruct("close", { snapshot: SnapshotRef }),
  /** How long may an open snapshot keep deleted bytes in the storage's files? */
  Schema.TaggedStruct("held", {}),
  /** What would a restore find here? */
  Schema.TaggedStruct("target", {}),
  /** Begins a restore: the storage gets a new id, and remembers the backup and its ways to sign in. */
  Schema.TaggedStruct("renew", { signIns: SignIns, backup: Nonce }),
  /** Ends a restore that has left nothing out. */
  Schema.TaggedStruct("filled", { backup: Nonce }),
  /** Rooms go to their owners instead. */
  Schema.TaggedStruct("restore", { store: Schema.Literal("players", "replays"), lines: Schema.Array(Schema.String) }),
  Schema.TaggedStruct("guests", { account: Schema.String }),
  Schema.TaggedStruct("erase", { account: Schema.String })
)
export type StorageRequest = typeof StorageRequest.Type

export const StorageAnswer = Schema.Union(
  /** Runners that report different placements may have missed a room that moved between them. Null if that does no harm. */
  Schema.TaggedStruct("flush", { placement: Schema.NullOr(Schema.String) }),
  Schema.TaggedStruct("open", {
    snapshot: SnapshotRef,
    storage: Schema.String,
    signIns: SignIns,
    backups: BackupCounts,
    isStopped: Schema.Boolean
  }),
  /** `ofBytes` is the size of the whole page. A text says why the snapshot is no longer open. */
  Schema.TaggedStruct("page", {
    piece: Schema.Union(Schema.Struct({ bytes: Schema.Uint8ArrayFromSelf, ofBytes: Count }), Schema.String)
  }),
  Schema.TaggedStruct("close", {}),
  Schema.TaggedStruct("held", { forMs: Count }),
  /** `player` is the account of any player who has data. */
  Schema.TaggedStruct("target", { restore: Schema.NullOr(Restore), player: Schema.NullOr(Schema.String) }),
  Schema.TaggedStruct("renew", {}),
  Schema.TaggedStruct("filled", {}),
  Schema.TaggedStruct("restore", RestoredPage.fields),
  Schema.TaggedStruct("guests", { accounts: Schema.Array(Schema.String), isPlayer: Schema.Boolean }),
  Schema.TaggedStruct("erase", {})
)
export type StorageAnswer = typeof StorageAnswer.Type
export type StorageAnswerOf<T extends StorageAnswer["_tag"]> = Extract<StorageAnswer, { readonly _tag: T }>
