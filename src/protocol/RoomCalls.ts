/** Calls to a runner about rooms. They share the callee `rooms` with the room list, whose request is empty. */
import { Schema } from "effect"
import { Account } from "./Account.ts"
import { ArchiveQuery } from "./ArchiveQuery.ts"
import { RoomSnapshot } from "./Event.ts"
import { Count, RoomId } from "./Ids.ts"
import { shardedRoomsMax } from "./Limits.ts"
import { RoomStatus } from "./Listing.ts"
import { Operation, Outcome } from "./Operation.ts"
import { optional } from "./Optional.ts"
import { OwnRoom } from "./OwnRoom.ts"
import { ownRoomsMax } from "./OwnRoomOrder.ts"
import { ListedRoom, ShardGroup } from "./Registry.ts"
import { ChangeAnswer, RoomChange } from "./RoomChange.ts"
import { FailureQuery, SavedFailure } from "./SavedFailure.ts"
import { OwnRoomsAfter } from "./SessionRequests.ts"
import { StorageAnswer, StorageRequest } from "./StorageCalls.ts"

/** The calls behind `RoomPort`. Those that name a room go to its owner, and the others to any runner. */
export const PortCall = Schema.Union(
  Schema.TaggedStruct("change", { room: RoomId, change: RoomChange }),
  Schema.TaggedStruct("read", { room: RoomId }),
  /** With `account`, it deletes only that account's past matches under this name. */
  Schema.TaggedStruct("purge", { room: RoomId, account: optional(Account.fields.id), isDryRun: Schema.Boolean }),
  Schema.TaggedStruct("list", { query: Schema.Struct({ ...ArchiveQuery.fields, status: optional(RoomStatus) }) }),
  /** Which rooms have rows or copies that mention this account? */
  Schema.TaggedStruct("mentions", { account: Account.fields.id, after: Schema.NullOr(RoomId) }),
  Schema.TaggedStruct("recent", { room: RoomId }),
  /** Every runner is asked for its own. */
  Schema.TaggedStruct("failures", { query: FailureQuery }),
  /** A `stop` goes to every runner, and a `restore` to the room's owner. */
  Schema.TaggedStruct("operate", { operation: Operation }),
  Schema.TaggedStruct("storage", { request: StorageRequest }),
  /** Which rooms do you host? With `stores`, bring their listings up to date first. */
  Schema.TaggedStruct("awake", { stores: Schema.Boolean })
)
export type PortCall = typeof PortCall.Type

export const RoomCall = Schema.Union(
  /** From an older version: take this room over. */
  Schema.TaggedStruct("take", { room: RoomId, version: Count }),
  /** From a newer version: seal this room, if it accepts your `offer`. */
  Schema.TaggedStruct("give", { room: RoomId, version: Count }),
  /** From an older version, while the room is paused: can you migrate this state? */
  Schema.TaggedStruct("offer", { state: RoomSnapshot, version: Count }),
  /** From a gateway or a deposed owner: keep this state aside, unless the room continues it. */
  Schema.TaggedStruct("undone", { state: RoomSnapshot }),
  /** From a gateway: which rooms does this account have? */
  Schema.TaggedStruct("own", { accountId: Account.fields.id, after: optional(OwnRoomsAfter) }),
  Schema.TaggedStruct("port", { call: PortCall })
)
export type RoomCall = typeof RoomCall.Type
export type RoomCallOf<T extends RoomCall["_tag"]> = Extract<RoomCall, { readonly _tag: T }>

export const RoomAnswer = Schema.Union(
  Schema.TaggedStruct("done", {}),
  /** Try again. */
  Schema.TaggedStruct("later", {}),
  /** For `take`: this version has no migration. For `give`: there is no such room. */
  Schema.TaggedStruct("none", {}),
  Schema.TaggedStruct("refused", { detail: Schema.String }),
  Schema.TaggedStruct("own", { rooms: Schema.Array(OwnRoom).pipe(Schema.maxItems(ownRoomsMax)) }),
  Schema.TaggedStruct("change", { answer: ChangeAnswer }),
  Schema.TaggedStruct("read", {
    found: Schema.NullOr(Schema.Struct({ state: RoomSnapshot, version: Count, isAwake: Schema.Boolean }))
  }),
  Schema.TaggedStruct("purge", { existed: Schema.Boolean }),
  Schema.TaggedStruct("list", {
    rooms: Schema.Array(Schema.Struct({ ...ListedRoom.fields, isAwake: Schema.Boolean })),
    next: Schema.NullOr(RoomId)
  }),
  Schema.TaggedStruct("mentions", { rooms: Schema.Array(RoomId), next: Schema.NullOr(RoomId) }),
  Schema.TaggedStruct("awake", { rooms: Schema.Array(RoomId).pipe(Schema.maxItems(shardedRoomsMax)) }),
  Schema.TaggedStruct("recent", { recording: Schema.NullOr(Schema.Uint8ArrayFromSelf) }),
  Schema.TaggedStruct("failures", { found: Schema.Array(SavedFailure) }),
  Schema.TaggedStruct("operate", { outcome: Outcome }),
  Schema.TaggedStruct("storage", { answer: StorageAnswer }),
  /** Ask the room's owner in this group. */
  Schema.TaggedStruct("elsewhere", { group: ShardGroup }),
  Schema.TaggedStruct("failed", {
    reason: Schema.Literal("unavailable", "unreadable", "unsupported", "invalid", "conflict"),
    detail: Schema.String
  })
)
export type RoomAnswer = typeof RoomAnswer.Type
export type RoomAnswerOf<T extends RoomAnswer["_tag"]> = Extract<RoomAnswer, { readonly _tag: T }>
