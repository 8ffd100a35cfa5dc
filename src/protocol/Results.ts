/** The result of a match, as rooms store it and as pages, hooks and backends get it. */
import { Schema } from "effect"
import { Account } from "./Account.ts"
import { Count, Profile, SeatId, seatsMax } from "./Ids.ts"
import { MatchEnd, RoomOptions } from "./Match.ts"
import { optional } from "./Optional.ts"
import { PlayerId, Team } from "./Players.ts"

/**
 * How a player's match ended before the others'.
 * - `finished`: the rules gave the player a place.
 * - `resigned`: the player gave up, and kept the seat.
 * - `left`: the player gave up the seat, stayed away too long or was removed.
 * - `replaced`: a bot had taken over.
 */
export const Exit = Schema.Literal("finished", "resigned", "left", "replaced")
export type Exit = typeof Exit.Type

const perPlayer = <A, I>(item: Schema.Schema<A, I>) => Schema.Array(item).pipe(Schema.maxItems(4 * seatsMax))

const player = {
  seat: SeatId,
  name: Profile.fields.name,
  bot: Schema.Boolean,
  /** Set if the game's queue has teams. */
  team: optional(Team)
}
const id = Schema.NullOr(Account.fields.id)

/** A player as a room remembers them once the seat may be gone. */
export const participant = { ...player, id, player: optional(PlayerId) }

/** The players who are out of the running match. They are part of its result. */
export const Leavers = perPlayer(Schema.Struct({ ...participant, exit: Exit }))
export type Leaver = typeof Leavers.Type[number]

/** `score` is null for a player without a standing, and `left` says that the seat is gone. */
const standing = { ...player, score: Schema.NullOr(Schema.Number), left: Schema.Boolean }

/** Equal players share a `place`, as partners do. `ratingChange` is null unless the match is rated. */
const placing = { place: Count, exit: Schema.NullOr(Exit), ratingChange: Schema.NullOr(Schema.Int) }

const verdict = { ...MatchEnd.fields, winners: perPlayer(SeatId), rated: Schema.Boolean, voided: Schema.Boolean }

/** `round` is the match's number within its room, from 1. */
const match = { round: Count, options: Schema.NullOr(RoomOptions) }

/** What clients get. `players` has everybody who took part, in the order of their seats. */
export const ShownResult = Schema.Struct({ ...verdict, players: perPlayer(Schema.Struct({ ...standing, ...placing })) })
export type ShownResult = typeof ShownResult.Type

export const MatchResult = Schema.Struct({
  ...match,
  ...verdict,
  players: perPlayer(Schema.Struct({ ...standing, id, ...placing }))
})
export type MatchResult = typeof MatchResult.Type

/** A result of 0.7.0 or earlier, which has no places. */
const EarlierResult = Schema.Struct({
  ...match,
  ...MatchEnd.fields,
  players: perPlayer(Schema.Struct({ ...standing, id }))
})
export type EarlierResult = typeof EarlierResult.Type

export const StoredResult = Schema.Union(MatchResult, EarlierResult)
export type StoredResult = typeof StoredResult.Type
