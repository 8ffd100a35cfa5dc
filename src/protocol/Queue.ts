/**
 * Quick match in a game with a `queue`. Each party waits in a room of its own, and is reported to the main room. That room
 * pairs parties, and the players move to a new room, which admits only them. If some do not arrive, it is disbanded, and the
 * parties in it wait there again.
 */
import { Schema } from "effect"
import { Count, RoomId, seatsMax, Seq } from "./Ids.ts"
import { RoomOptions } from "./Match.ts"
import { optional } from "./Optional.ts"
import { Team } from "./Players.ts"

/** The most rooms that wait, and the most recent pairings. */
export const queuedMax = 4_096

/** The start of the hash that names the player's seat. It is the same at every node, so a repeat is recognised. */
export const RequestId = Schema.String.pipe(Schema.pattern(/^[0-9a-f]{16}$/))

const perSeat = <A, I>(item: Schema.Schema<A, I>) => Schema.Array(item).pipe(Schema.maxItems(seatsMax))

/** Players who search as one. Times are milliseconds since 1970. */
const Party = Schema.Struct({
  members: perSeat(RequestId),
  /** The mean of their ratings. */
  rating: Schema.Int,
  /** Set if they were already waiting before they came to this room. */
  sinceMs: optional(Count)
})
export type Party = typeof Party.Type

const report = { room: RoomId, seq: Seq, options: RoomOptions, parties: perSeat(Party) }

const WaitingRoom = Schema.Struct({ ...report, sinceMs: Count, untilMs: Count })
export type WaitingRoom = typeof WaitingRoom.Type

/** Who plays a match that the queue has made. Bots take the seats that remain. */
export const Lineup = Schema.Struct({
  atMs: Count,
  /** `from` is the room in which the party has waited. */
  parties: perSeat(Schema.Struct({ members: perSeat(RequestId), team: optional(Team), from: RoomId, sinceMs: Count })),
  /** Set once no further match will be played with this lineup. */
  isDisbanded: optional(Schema.Literal(true))
})
export type Lineup = typeof Lineup.Type

const Pairing = Schema.Struct({ room: RoomId, options: RoomOptions, lineup: Lineup })
export type Pairing = typeof Pairing.Type

/** Oldest first. */
export const Queue = Schema.Struct({
  waiting: Schema.Array(WaitingRoom).pipe(Schema.maxItems(queuedMax)),
  pairings: Schema.Array(Pairing).pipe(Schema.maxItems(queuedMax))
})
export type Queue = typeof Queue.Type

/** `wait` and `pair` go to the main room, and the others to the room that they change. */
export const queueRequests = [
  /** The parties that are searching in a room, which may be none. */
  Schema.TaggedStruct("wait", { ...report, atMs: Count }),
  /** Makes every match that is possible. Their rooms' names are derived from `fresh`. */
  Schema.TaggedStruct("pair", { fresh: RoomId, atMs: Count }),
  Schema.TaggedStruct("party", {}),
  Schema.TaggedStruct("line-up", { lineup: Lineup }),
  Schema.TaggedStruct("disband", { atMs: Count })
] as const
export type QueueRequest = typeof queueRequests[number]["Type"]
