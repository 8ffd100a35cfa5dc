/**
 * The messages between a lobby and its members, each one JSON datagram through a broker. Members periodically report
 * their presence and position, and the lobby broadcasts the full list, so either side can start first.
 */
import { Schema } from "effect"
import { Name } from "./Ids.ts"

/** The maximum number of members, chosen so that the list fits in one datagram on every broker. */
export const lobbyMembersMax = 256
/** The maximum message size, in bytes. Larger messages are not parsed. */
export const lobbyBytesMax = 64 * 1024

export const Side = Schema.Literal("left", "right", "top", "bottom")
export type Side = typeof Side.Type

/** A member's starting position. `x` and `y` are fractions of the field, measured from its top left corner. */
export const LobbyPlace = Schema.Struct({
  id: Schema.Int.pipe(Schema.between(1, lobbyMembersMax)),
  room: Schema.String.pipe(Schema.pattern(/^room-\d{1,3}$/)),
  side: Side,
  x: Schema.Number.pipe(Schema.between(0, 1)),
  y: Schema.Number.pipe(Schema.between(0, 1))
})
export type LobbyPlace = typeof LobbyPlace.Type

/** An id that a member generates for itself on each start. */
export const MemberKey = Schema.UUID

export const Here = Schema.TaggedStruct("here", {
  cluster: Name,
  key: MemberKey,
  name: Name,
  /** The id that the member was assigned, possibly by an earlier run of the lobby. */
  id: Schema.NullOr(LobbyPlace.fields.id),
  /** True in the member's last message. */
  leaves: Schema.Boolean
})
export type Here = typeof Here.Type

export const LobbyMember = Schema.Struct({ key: MemberKey, name: Name, place: LobbyPlace })
export type LobbyMember = typeof LobbyMember.Type

export const LobbyList = Schema.TaggedStruct("list", {
  cluster: Name,
  members: Schema.Array(LobbyMember).pipe(Schema.maxItems(lobbyMembersMax))
})
export type LobbyList = typeof LobbyList.Type
