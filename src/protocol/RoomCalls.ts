/**
 * Calls to a runner about rooms. They share the callee `rooms` with the room list, whose request is empty. A runner of
 * 0.3.0 therefore answers each with its list, which tells the caller that it cannot serve them.
 */
import { Schema } from "effect"
import { Account } from "./Account.ts"
import { RoomSnapshot } from "./Event.ts"
import { Count, RoomId } from "./Ids.ts"
import { OwnRoom, ownRoomsMax } from "./Listing.ts"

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
  Schema.TaggedStruct("own", { accountId: Account.fields.id })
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
  Schema.TaggedStruct("own", { rooms: Schema.Array(OwnRoom).pipe(Schema.maxItems(ownRoomsMax)) })
)
export type RoomAnswer = typeof RoomAnswer.Type
