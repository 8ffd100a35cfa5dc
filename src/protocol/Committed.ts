/**
 * The commands in the Raft log of a game with `ordering: "committed"`. The log cannot hold room events directly,
 * because a proposer does not know what will be committed before its entry, and so cannot know which seat is free or
 * which number is next. Instead nodes submit requests ("wishes"), and every node derives the same events from the state
 * at that log position.
 */
import { Schema } from "effect"
import * as Action from "./Action.ts"
import { AppliedInput, inputsPerTickMax, Predecessor, Reigned, RoomSecret, roomsMax, RoomSnapshot } from "./Event.ts"
import { Count, PeerId, RoomId, SeatId, Seq, TokenHash } from "./Ids.ts"
import { TakeSeat } from "./Input.ts"
import { Measure } from "./Moderation.ts"
import { optional } from "./Optional.ts"
import { salt, Settlement } from "./Outbox.ts"
import { MatchRequest } from "./QuickMatch.ts"
import { ReignCause, ReignRef } from "./Reign.ts"
import { formats, formatUpTo } from "./StoredFormat.ts"
import { Attempt, Cause } from "./Suspension.ts"

/** The maximum number of requests in one command. */
export const wishesMax = 256

/** From the first command of this format on, the failure of a rule is contained (see `core/faults/Trial`). */
export const verdictFormat = 5

export const Wish = Schema.Union(
  /** Inputs from the node's seats. Those that are next in sequence for their seat are applied as one tick. */
  Schema.TaggedStruct("inputs", {
    room: RoomId,
    inputs: Schema.Array(AppliedInput).pipe(Schema.minItems(1), Schema.maxItems(inputsPerTickMax))
  }),
  /** A batch of game actions from a client of the node. `failed` lists those at which the node's rules have failed. */
  Schema.TaggedStruct("actions", {
    room: RoomId,
    ...Action.Request.fields,
    failed: optional(Schema.Array(Count).pipe(Schema.maxItems(Action.actionsPerBatchMax)))
  }),
  /** What becomes of a room whose rules have failed. */
  Schema.TaggedStruct("fault", {
    room: RoomId,
    ...Attempt.fields,
    event: Schema.Union(
      Schema.TaggedStruct("suspended", { ...Cause.fields, atMs: Count }),
      Schema.TaggedStruct("resumed", { atMs: Count }),
      Schema.TaggedStruct("restarted", { atMs: Count }),
      Schema.TaggedStruct("ended", { why: Schema.Literal("rules", "expired") })
    )
  }),
  /** A client of the node wants a new seat, or the seat that its token already holds. */
  Schema.TaggedStruct(
    "take",
    TakeSeat.pick("room", "tokenHash", "profile", "proof", "next", "account", "replaces").fields
  ),
  /** A seat's client has disconnected (`away`) or left for good (`leave`). */
  Schema.TaggedStruct("quit", { room: RoomId, seat: SeatId, for: Schema.Literal("away", "leave") }),
  /** Opens the room unless it already exists. */
  Schema.TaggedStruct("open", {
    room: RoomId,
    seed: Schema.Int.pipe(Schema.between(0, 0xffffffff)),
    /** Set if the game has secrets. */
    secret: optional(RoomSecret),
    /** If this is the first room, the holder of this secret moderates all rooms. */
    moderator: optional(TokenHash),
    salt
  }),
  /** Reports how an effect ended. */
  Schema.TaggedStruct("settle", { room: RoomId, ...Settlement.fields }),
  /** A request for quick match. */
  Schema.TaggedStruct("match", { room: RoomId, request: MatchRequest }),
  /** An action by the moderator. */
  Schema.TaggedStruct("moderate", { room: RoomId, moderator: TokenHash, measure: Measure }),
  /**
   * The leader is the host from here on. Ignored if the reign is older than the current one, as is any request from an
   * older reign.
   */
  Schema.TaggedStruct("reigns", { reign: ReignRef, cause: ReignCause, salt, nonce: Reigned.fields.nonce }),
  /** From the leader: the node is not responding, so its players are marked as away. */
  Schema.TaggedStruct("absent", { reign: ReignRef, node: PeerId }),
  /** From the leader: frees a seat whose player has been away for too long. */
  Schema.TaggedStruct("release", { reign: ReignRef, room: RoomId, seat: SeatId }),
  /** From the leader: closes a room that has been empty for too long. */
  Schema.TaggedStruct("close", { reign: ReignRef, room: RoomId })
)
export type Wish = typeof Wish.Type
export type WishOf<T extends Wish["_tag"]> = Extract<Wish, { readonly _tag: T }>

/** A batch of requests from one node, applied in order. */
export const Command = Schema.Struct({
  format: formatUpTo(formats.committed),
  /** From `verdictFormat` on: the node's clock, in milliseconds since 1970. */
  atMs: optional(Count),
  node: PeerId,
  wishes: Schema.Array(Wish).pipe(Schema.minItems(1), Schema.maxItems(wishesMax))
})
export type Command = typeof Command.Type

/** The result of a request. `nothing` means that it was already satisfied or is not allowed. */
export const Outcome = Schema.Literal("done", "nothing", "full", "no-room", "too-many-rooms", "locked", "removed")
export type Outcome = typeof Outcome.Type

/** One outcome per request. Empty if the entry was not a valid command. */
export const Outcomes = Schema.Array(Outcome).pipe(Schema.maxItems(wishesMax))

/** The state that results from applying a log's commands. */
export const CommittedSnapshot = Schema.Struct({
  format: formatUpTo(formats.committed),
  reign: Schema.NullOr(ReignRef),
  /** The hash of the secret whose holder moderates all rooms. */
  moderator: optional(TokenHash),
  rooms: Schema.Array(RoomSnapshot).pipe(Schema.maxItems(roomsMax)),
  /** The most recently ended rooms, oldest first, each with the number of its last event. */
  ended: optional(
    Schema.Array(Schema.Struct({ room: RoomId, seq: Seq, ...Predecessor.fields })).pipe(Schema.maxItems(roomsMax))
  )
})
export type CommittedSnapshot = typeof CommittedSnapshot.Type
