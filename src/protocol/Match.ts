/**
 * The state of a room's match, from the lobby through an agreed start to the result.
 *
 * It is all part of the room's log, so a new host continues a start, countdown or pause exactly where it was.
 */
import { Schema } from "effect"
import { limited } from "./described/Limited.ts"
import { Clock, Count, Profile, SeatId } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { hashedAs } from "./Unhashed.ts"

/** The maximum number of players in a match, which equals that of seats in a room. */
export const playersMax = 256

const Seats = Schema.Array(SeatId).pipe(Schema.maxItems(playersMax))

/**
 * The stage of a match.
 * - `lobby`: players take seats and mark themselves ready.
 * - `starting`: everyone is ready, and each player's client is asked to vote (the prepare phase).
 * - `countdown`: everyone has voted, and the match will begin at an agreed tick (the commit phase).
 * - `playing`: the match is in progress.
 * - `frozen`: the match is paused for a missing player.
 * - `resuming`: everyone is back, and a short countdown runs.
 * - `over`: the match has a winner. Players mark themselves ready for a rematch.
 */
export const Stage = Schema.Literal("lobby", "starting", "countdown", "playing", "frozen", "resuming", "over")
export type Stage = typeof Stage.Type

export const Match = Schema.Struct({
  stage: Stage,
  /** Matches begun so far. */
  round: Count,
  /** The seats that are ready for a start or a rematch. */
  ready: Seats,
  /** Grows with each start attempt and each change of the options. A vote and a ready count only for their own ballot. */
  ballot: Count,
  /** The seats that have voted for the current attempt. */
  votes: Seats,
  /** The seats in the match, in ascending order. */
  players: Seats,
  /** The tick at which the stage ends automatically, or null. Between matches, a start waits until then for a player. */
  until: Schema.NullOr(Clock),
  /** The seats that the match is waiting for. */
  awaited: Seats,
  /** The seats that bots have taken over because their players stayed away too long. */
  substituted: Seats,
  /** The seats whose absence or idleness made the last start attempt fail. */
  absent: Seats,
  /** Each seat's latest input received while play was paused. It is applied in the first tick of play. */
  held: Schema.Array(Schema.Tuple(SeatId, Schema.Unknown)).pipe(Schema.maxItems(playersMax))
})
export type Match = typeof Match.Type

/** The part of a match's state that clients see. */
export const MatchView = Match.omit("held")
export type MatchView = typeof MatchView.Type

/** The winners as rules name them. `winner` is null unless exactly one player has won. `winners` comes with several, or with `data`. */
export const MatchEnd = Schema.Struct({
  winner: Schema.NullOr(SeatId),
  winners: optional(Seats),
  data: optional(Schema.Unknown)
})
export type MatchEnd = typeof MatchEnd.Type

/** A match action by a seat, as opposed to a game input. */
export const Act = Schema.Literal("ready", "unready", "vote")
export type Act = typeof Act.Type

const optionsMax = 16

const optionScalars = [Schema.Boolean, Schema.JsonNumber, Schema.String.pipe(Schema.maxLength(64))] as const

/** What options may hold, for messages. */
export const optionLimits = "up to 16 numbers, booleans, strings of up to 64 characters, and lists of up to 32 of those"

/** The game-specific options that a room is opened with. */
export const RoomOptions = Schema.Record({
  key: Schema.String.pipe(Schema.pattern(/^[a-z][A-Za-z0-9]{0,31}$/)),
  value: Schema.Union(...optionScalars, Schema.Array(Schema.Union(...optionScalars)).pipe(Schema.maxItems(32)))
    .annotations(hashedAs(Schema.Union(...optionScalars)))
}).pipe(limited({ maxProperties: optionsMax }))
export type RoomOptions = typeof RoomOptions.Type

/** The profile of a player who asks for a seat. Its `options` go into the seat's record, and never into a view. */
export const Applicant = Schema.Struct({ ...Profile.fields, options: optional(RoomOptions) })
export type Applicant = typeof Applicant.Type
