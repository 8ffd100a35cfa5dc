/**
 * The commands in the Raft log of a game with `ordering: "committed"`. The log cannot hold room events directly,
 * because a proposer does not know what will be committed before its entry, and so cannot know which seat is free or
 * which number is next. Instead nodes submit requests, and verdicts with the states that result from them. The stored
 * fields `wish` and `wishes` hold these requests.
 */
import { Schema } from "effect"
import * as Action from "./Action.ts"
import {
  AppliedInput,
  Event,
  inputsPerTickMax,
  Predecessor,
  Reigned,
  RoomSecret,
  roomsMax,
  RoomSnapshot
} from "./Event.ts"
import { Count, PeerId, RoomId, SeatId, Seq, TokenHash } from "./Ids.ts"
import { TakeSeat } from "./Input.ts"
import { Measure } from "./Moderation.ts"
import { optional } from "./Optional.ts"
import { salt, Settlement } from "./Outbox.ts"
import { MatchRequest } from "./QuickMatch.ts"
import { bodyReader } from "./Reading.ts"
import { ReignCause, ReignRef } from "./Reign.ts"
import { RulesId } from "./RulesId.ts"
import { formats, formatUpTo } from "./StoredFormat.ts"
import { Attempt, Cause } from "./Suspension.ts"

/** The maximum number of requests in one command. */
export const requestsPerCommandMax = 256

/** From the first command of this format on, a request takes effect only with a `RoomVerdict`. */
export const verdictFormat = 5

/** Counts the commands from the switch to `verdictFormat` on. */
const Position = Count

const Bytes = Schema.Uint8ArrayFromSelf

const Reigns = Schema.TaggedStruct("reigns", {
  reign: ReignRef,
  cause: ReignCause,
  salt,
  nonce: Reigned.fields.nonce,
  dateMs: Reigned.fields.dateMs,
  /** The latest epoch that the leader has seen in the log. A change of rules counts only directly after it. */
  follows: optional(Count)
})

export const CommittedRequest = Schema.Union(
  /** Inputs from the node's seats. Those that are next in sequence for their seat are applied as one tick. */
  Schema.TaggedStruct("inputs", {
    room: RoomId,
    inputs: Schema.Array(AppliedInput).pipe(Schema.minItems(1), Schema.maxItems(inputsPerTickMax))
  }),
  /** A batch of game actions from a client of the node. */
  Schema.TaggedStruct("actions", { room: RoomId, ...Action.Request.fields }),
  /** What becomes of a room whose rules have failed. */
  Schema.TaggedStruct("fault", {
    room: RoomId,
    ...Attempt.fields,
    event: Schema.Union(
      Schema.TaggedStruct("suspended", { ...Cause.fields, atMs: Count }),
      Schema.TaggedStruct("ended", { why: Schema.Literal("rules", "expired") }),
      Schema.TaggedStruct("resumed", { atMs: Count }),
      Schema.TaggedStruct("restarted", { atMs: Count })
    )
  }),
  /** A client of the node wants a new seat, or the seat that its token already holds. */
  Schema.TaggedStruct(
    "take",
    TakeSeat.pick("room", "tokenHash", "profile", "proof", "next", "account", "alias", "replaces").fields
  ),
  /** See `QuitSeat`. `load` changes no room. */
  Schema.TaggedStruct("quit", { room: RoomId, seat: SeatId, for: Schema.Literal("away", "leave", "load") }),
  /** Opens the room unless it already exists. */
  Schema.TaggedStruct("open", {
    room: RoomId,
    seed: Schema.Int.pipe(Schema.between(0, 0xffffffff)),
    /** Set if the game has secrets. */
    secret: optional(RoomSecret),
    /** If this is the first room, the holder of this secret moderates all rooms. */
    moderator: optional(TokenHash),
    salt,
    dateMs: Reigned.fields.dateMs
  }),
  /** Reports how an effect ended. */
  Schema.TaggedStruct("settle", { room: RoomId, ...Settlement.fields }),
  /** A request for quick match. */
  Schema.TaggedStruct("match", { room: RoomId, request: MatchRequest }),
  /** An action by the moderator. */
  Schema.TaggedStruct("moderate", { room: RoomId, moderator: TokenHash, measure: Measure }),
  /**
   * The leader is the host from here on, and its rules are in force. Ignored if the reign is older than the current one,
   * as is any request from an older reign.
   */
  Reigns,
  /** From the leader: the node is not responding, so its players are marked as away. With verdicts, it names a room. */
  Schema.TaggedStruct("absent", { reign: ReignRef, node: PeerId, room: optional(RoomId) }),
  /** From the leader: frees a seat whose player has been away for too long. */
  Schema.TaggedStruct("release", { reign: ReignRef, room: RoomId, seat: SeatId }),
  /** From the leader: closes a room that has been empty for too long. */
  Schema.TaggedStruct("close", { reign: ReignRef, room: RoomId })
)
export type CommittedRequest = typeof CommittedRequest.Type
export type CommittedRequestOf<T extends CommittedRequest["_tag"]> = Extract<CommittedRequest, { readonly _tag: T }>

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
export const Outcomes = Schema.Array(Outcome).pipe(Schema.maxItems(requestsPerCommandMax))

/** A request, with the position and the node of its command. */
const Logged = Schema.Struct({ position: Position, node: PeerId, wish: CommittedRequest })
export type Logged = typeof Logged.Type

const EndedRoom = Schema.Struct({ room: RoomId, seq: Seq, ...Predecessor.fields })
export type EndedRoom = typeof EndedRoom.Type

const byRoom = <A, I>(value: Schema.Schema<A, I>) =>
  Schema.Array(Schema.Tuple(RoomId, value)).pipe(Schema.maxItems(2 * roomsMax))

/** The state of a log before `verdictFormat`. */
export const CommittedSnapshot = Schema.Struct({
  format: formatUpTo(formats.committed),
  reign: Schema.NullOr(ReignRef),
  /** The hash of the secret whose holder moderates all rooms. */
  moderator: optional(TokenHash),
  rooms: Schema.Array(RoomSnapshot).pipe(Schema.maxItems(roomsMax)),
  /** The most recently ended rooms, oldest first, each with the number of its last event. */
  ended: optional(Schema.Array(EndedRoom).pipe(Schema.maxItems(roomsMax)))
})
export type CommittedSnapshot = typeof CommittedSnapshot.Type

/** Why a room is stranded. */
const problem = optional(Schema.String)

/** The state of a log from `verdictFormat` on. See `core/replication/committed/RecordedRooms`. */
const Records = Schema.Struct({
  epoch: Schema.NullOr(Reigns),
  inForce: Schema.NullOr(RulesId),
  moderator: optional(TokenHash),
  rooms: Schema.Array(Schema.Struct({ room: RoomId, bytes: Bytes, problem })).pipe(Schema.maxItems(roomsMax)),
  ended: Schema.Array(EndedRoom).pipe(Schema.maxItems(roomsMax)),
  backlog: optional(Schema.Struct({
    position: Position,
    waiting: byRoom(Schema.Array(Logged).pipe(Schema.maxItems(requestsPerCommandMax))),
    changedAt: byRoom(Position),
    allChangedAt: Position
  }))
})
export type Records = typeof Records.Type

/** A room's encoded state, or its difference from the previous one. */
const RoomRecord = Schema.Struct({ isWhole: Schema.Boolean, bytes: Bytes })
export type RoomRecord = typeof RoomRecord.Type

/**
 * The node has tried requests on the room's state at `asOf`: the first of those that were waiting then, or else those in
 * its own command. There is an outcome for each, and a record if the state has changed.
 */
const RoomVerdict = Schema.Struct({
  room: RoomId,
  asOf: Position,
  outcomes: Outcomes,
  record: optional(RoomRecord),
  /** The events that have led to the record, unless they are large. Only recordings use them. */
  events: optional(Bytes),
  end: optional(EndedRoom),
  problem
})
export type RoomVerdict = typeof RoomVerdict.Type

export const readEvents: (bytes: Uint8Array) => ReadonlyArray<Event> | null = bodyReader(Schema.Array(Event))

/** A part of the command whose checksum is `sum`. */
const Fragment = Schema.Struct({
  sum: Schema.Int,
  at: Count,
  of: Count.pipe(Schema.lessThanOrEqualTo(4_096)),
  bytes: Bytes
})
export type Fragment = typeof Fragment.Type

/** A batch of requests from one node, applied in order. The fields after `wishes` need `verdictFormat`. */
export const Command = Schema.Struct({
  format: formatUpTo(formats.committed),
  node: PeerId,
  wishes: Schema.Array(CommittedRequest).pipe(Schema.maxItems(requestsPerCommandMax)),
  /** The node's rules. Unless they are in force, only a `reigns` request counts. */
  rules: optional(RulesId),
  verdicts: optional(Schema.Array(RoomVerdict).pipe(Schema.maxItems(2 * roomsMax))),
  /** The result of all commands in earlier formats. */
  base: optional(Records),
  fragment: optional(Fragment)
})
export type Command = typeof Command.Type

/** See `layers/peer/committed/RoomsMachine`. */
export const LogSnapshot = Schema.Struct({
  format: Schema.Literal(verdictFormat),
  content: Schema.Union(
    Records,
    Schema.Struct({ state: Bytes, unapplied: Schema.Array(Bytes), isClosed: Schema.Boolean })
  ),
  incomplete: Schema.Array(Schema.Tuple(PeerId, Schema.Array(Fragment)))
})
export type LogSnapshot = typeof LogSnapshot.Type
