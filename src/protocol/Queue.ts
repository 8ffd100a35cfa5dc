/**
 * Quick match in a game with a `queue`. Each party waits in a room of its own, and is reported to the main room. That room
 * accepts the matches that nodes propose, and the players move to a new room, which admits only them. If some do not arrive, it is disbanded, and the
 * parties in it wait there again.
 */
import { Schema } from "effect"
import { Clock, Count, RoomId, SeatId, seatsMax, Seq } from "./Ids.ts"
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

const Report = Schema.Struct(report)
export type Report = typeof Report.Type

/** The most rooms or matches in one request. */
export const batchMax = 64

/** A room stays listed until `untilMs`. While it has parties, the lease of the node that it was reported `by` prolongs that. */
const WaitingRoom = Schema.Struct({ ...report, sinceMs: Count, untilMs: Count, by: optional(RequestId) })
export type WaitingRoom = typeof WaitingRoom.Type

/** Who plays a match that the queue has made. Bots take the seats that remain. */
export const Lineup = Schema.Struct({
  atMs: Count,
  /** `from` is the room in which the party has waited. */
  parties: perSeat(Schema.Struct({ members: perSeat(RequestId), team: optional(Team), from: RoomId, sinceMs: Count })),
  /** Set once no further match will be played with this lineup. */
  isDisbanded: optional(Schema.Literal(true)),
  /** Set if friends play against each other. */
  isUnrated: optional(Schema.Literal(true)),
  /** Set if the seats that remain stay empty. */
  isShortHanded: optional(Schema.Literal(true)),
  /** The tick at which the first countdown began. Only a room with a roster notes it. */
  begunAt: optional(Clock),
  /** Set if that match was void because a player had cancelled in time. */
  isCancelled: optional(Schema.Literal(true))
})
export type Lineup = typeof Lineup.Type

/** Who searches with whom in a room. */
export const Roster = Schema.Struct({
  /** One for each party of the lineup, or else only one. `revision` counts the changes that have reset its readiness. */
  parties: perSeat(Schema.Struct({ members: perSeat(RequestId), revision: Count })),
  /** The parties that are moving to a match, or have moved. */
  departures: perSeat(Schema.Struct({ members: perSeat(RequestId), to: RoomId }))
})
export type Roster = typeof Roster.Type

const Pairing = Schema.Struct({ room: RoomId, options: RoomOptions, lineup: Lineup })
export type Pairing = typeof Pairing.Type

/** Oldest first. */
export const Queue = Schema.Struct({
  waiting: Schema.Array(WaitingRoom).pipe(Schema.maxItems(queuedMax)),
  pairings: Schema.Array(Pairing).pipe(Schema.maxItems(queuedMax)),
  /** One for each node that reports rooms, so that a room in which nothing changes costs no request. */
  leases: optional(Schema.Array(Schema.Struct({ by: RequestId, untilMs: Count })).pipe(Schema.maxItems(queuedMax)))
})
export type Queue = typeof Queue.Type

const batch = <A, I>(item: Schema.Schema<A, I>) => Schema.Array(item).pipe(Schema.maxItems(batchMax))

/** The requests for the main room. Only the logs of earlier releases have `wait` and `pair`. */
export const queueRequests = [
  /** The parties that are searching in these rooms, which may be none. It also renews the node's lease. */
  Schema.TaggedStruct("waiting", { by: RequestId, rooms: batch(Report), atMs: Count }),
  /** Makes those of the matches whose parties are still free. */
  Schema.TaggedStruct("paired", { pairings: batch(Pairing), atMs: Count }),
  Schema.TaggedStruct("wait", { ...report, atMs: Count }),
  /** Makes every match that is possible. Their rooms' names are derived from `fresh`. */
  Schema.TaggedStruct("pair", { fresh: RoomId, atMs: Count })
] as const
export type QueueRequest = typeof queueRequests[number]["Type"]

/** The requests for a room in which parties wait. */
export const partyRequests = [
  Schema.TaggedStruct("party", {}),
  /** Begins the roster with the players who have a seat, or with the lineup. */
  Schema.TaggedStruct("roster", {}),
  /** Takes a member who is still absent off the roster. */
  Schema.TaggedStruct("drop", { id: RequestId }),
  /** Sends these members to their match, if they are still a whole party and ready. */
  Schema.TaggedStruct("depart", { members: perSeat(RequestId), to: RoomId }),
  Schema.TaggedStruct("line-up", { lineup: Lineup, hasRoster: optional(Schema.Literal(true)) }),
  Schema.TaggedStruct("disband", { atMs: Count })
] as const
export type PartyRequest = typeof partyRequests[number]["Type"]

/** The player has cancelled the search. That counts until `graceMs` after the start of the countdown. */
export const Cancel = Schema.TaggedStruct("cancel", { seat: SeatId, graceMs: Count })
