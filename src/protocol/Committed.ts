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

/** From the first command of this format on, a request takes effect only with a `RoomVerdict`. */
export const verdictFormat = 5

/** Counts the commands from the switch to `verdictFormat` on. It is 0 for all earlier ones. */
const Position = Count

const Halt = Schema.Union(
  Schema.TaggedStruct("suspended", { ...Cause.fields, atMs: Count }),
  Schema.TaggedStruct("ended", { why: Schema.Literal("rules", "expired") })
)

export const Wish = Schema.Union(
  /** Inputs from the node's seats. Those that are next in sequence for their seat are applied as one tick. */
  Schema.TaggedStruct("inputs", {
    room: RoomId,
    inputs: Schema.Array(AppliedInput).pipe(Schema.minItems(1), Schema.maxItems(inputsPerTickMax))
  }),
  /** A batch of game actions from a client of the node. */
  Schema.TaggedStruct("actions", { room: RoomId, ...Action.Request.fields }),
  /** The node cannot continue the room, and asks another for its state. */
  Schema.TaggedStruct("lacks", { room: RoomId, from: PeerId }),
  /** Part of the answer: a snapshot of that one room at position `asOf`. */
  Schema.TaggedStruct("part", { room: RoomId, asOf: Position, at: Count, of: Count, bytes: Schema.Uint8ArrayFromSelf }),
  /** What becomes of a room whose rules have failed. */
  Schema.TaggedStruct("fault", {
    room: RoomId,
    ...Attempt.fields,
    event: Schema.Union(
      ...Halt.members,
      Schema.TaggedStruct("resumed", { atMs: Count }),
      Schema.TaggedStruct("restarted", { atMs: Count })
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
  /** From the leader: the node is not responding, so its players are marked as away. With verdicts, it names a room. */
  Schema.TaggedStruct("absent", { reign: ReignRef, node: PeerId, room: optional(RoomId) }),
  /** From the leader: frees a seat whose player has been away for too long. */
  Schema.TaggedStruct("release", { reign: ReignRef, room: RoomId, seat: SeatId }),
  /** From the leader: closes a room that has been empty for too long. */
  Schema.TaggedStruct("close", { reign: ReignRef, room: RoomId })
)
export type Wish = typeof Wish.Type
export type WishOf<T extends Wish["_tag"]> = Extract<Wish, { readonly _tag: T }>

/** What happens instead of a request's own events. */
const Ruling = Schema.Struct({
  /** A number is the index of one of those events. */
  events: Schema.Array(Schema.Union(Count, Halt)).pipe(Schema.maxItems(1_024)),
  /** The actions at which the rules have failed. */
  failed: Schema.Array(Count).pipe(Schema.maxItems(Action.actionsPerBatchMax)),
  /** The rules have failed to open the room or to seat the player. */
  isRefused: Schema.Boolean
})
export type Ruling = typeof Ruling.Type

/**
 * The node has tried `count` requests on the room's state at `asOf`: those that were waiting then, followed by those in
 * its own command. All have succeeded, except those whose index has a ruling.
 */
const RoomVerdict = Schema.Struct({
  room: RoomId,
  asOf: Position,
  count: Count,
  rulings: Schema.Array(Schema.Tuple(Count, Ruling)).pipe(Schema.maxItems(wishesMax))
})
export type RoomVerdict = typeof RoomVerdict.Type

/** A batch of requests from one node, applied in order. */
export const Command = Schema.Struct({
  format: formatUpTo(formats.committed),
  node: PeerId,
  wishes: Schema.Array(Wish).pipe(Schema.maxItems(wishesMax)),
  verdicts: optional(Schema.Array(RoomVerdict).pipe(Schema.maxItems(2 * roomsMax)))
})
export type Command = typeof Command.Type

/**
 * The result of a request. `nothing` means that it was already satisfied or is not allowed, `waiting` that it has no
 * verdict yet, and `refused` that the rules have failed at it.
 */
export const Outcome = Schema.Literal(
  "done",
  "nothing",
  "full",
  "no-room",
  "too-many-rooms",
  "locked",
  "removed",
  "waiting",
  "refused"
)
export type Outcome = typeof Outcome.Type

/** One outcome per request. Empty if the entry was not a valid command. */
export const Outcomes = Schema.Array(Outcome).pipe(Schema.maxItems(wishesMax))

/** A request, with the position and the node of its command. */
const Logged = Schema.Struct({ position: Position, node: PeerId, wish: Wish })
export type Logged = typeof Logged.Type

/** A request that takes effect at `position`, with everything outside its room that the result depends on. */
const Step = Schema.Struct({
  ...Logged.fields,
  reign: ReignRef,
  moderator: Schema.NullOr(TokenHash),
  ruling: optional(Ruling)
})
export type Step = typeof Step.Type

const EndedRoom = Schema.Struct({ room: RoomId, seq: Seq, ...Predecessor.fields })
export type EndedRoom = typeof EndedRoom.Type

const byRoom = <A, I>(value: Schema.Schema<A, I>) =>
  Schema.Array(Schema.Tuple(RoomId, value)).pipe(Schema.maxItems(2 * roomsMax))

/** The state that results from applying a log's commands. */
export const CommittedSnapshot = Schema.Struct({
  format: formatUpTo(formats.committed),
  reign: Schema.NullOr(ReignRef),
  /** The hash of the secret whose holder moderates all rooms. */
  moderator: optional(TokenHash),
  rooms: Schema.Array(RoomSnapshot).pipe(Schema.maxItems(roomsMax)),
  /** The most recently ended rooms, oldest first, each with the number of its last event. */
  ended: optional(Schema.Array(EndedRoom).pipe(Schema.maxItems(roomsMax))),
  /** See `core/committed/Backlog`. */
  backlog: optional(Schema.Struct({
    position: Position,
    waiting: byRoom(Schema.Array(Logged).pipe(Schema.maxItems(wishesMax))),
    changedAt: byRoom(Position),
    allChangedAt: Position
  })),
  /** The steps that the snapshot's node could not apply. They follow the state in `rooms`. */
  missed: optional(byRoom(Schema.Array(Step)))
})
export type CommittedSnapshot = typeof CommittedSnapshot.Type
