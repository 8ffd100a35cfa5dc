/** What servers remember about a player, as rooms, pages and backups hold it. */
import { Schema } from "effect"
import { Count, SeatId, seatsMax } from "./Ids.ts"
import { optional } from "./Optional.ts"

/** 128 random bits that name a player's row. An account that was erased and returns gets new ones. */
export const PlayerId = Schema.String.pipe(Schema.pattern(/^[0-9a-f]{32}$/))

/** The estimate of a player's skill, and its uncertainty. */
export const Skill = Schema.Struct({ mu: Schema.JsonNumber, sigma: Schema.JsonNumber })
export type Skill = typeof Skill.Type

/** The copy of a player's row that a room logs. */
export const PlayerRecord = Schema.Struct({
  player: PlayerId,
  /** Missing until something has been saved. `format` is the number of `savedMigrations` that it has been through. */
  saved: optional(Schema.Struct({ format: Count, value: Schema.Unknown })),
  /** Missing until the first rated match. */
  skill: optional(Skill)
})
export type PlayerRecord = typeof PlayerRecord.Type

const perSeat = <A, I>(item: Schema.Schema<A, I>) => Schema.Array(item).pipe(Schema.maxItems(4 * seatsMax))

/** The answer to a `load`. `isUnrated` is set if two opponents have met too often for another rated match. */
export const LoadedRecords = perSeat(
  Schema.Struct({ seat: SeatId, record: PlayerRecord, isUnrated: optional(Schema.Literal(true)) })
)
export type LoadedRecords = typeof LoadedRecords.Type

/** Teams count from 1. */
export const Team = Schema.Int.pipe(Schema.between(1, seatsMax))

const start = {
  /** Names the match. It is logged before play, so a match that a restore replays is still settled only once. */
  key: Schema.String.pipe(Schema.maxLength(256)),
  /** Set if the match is rated: everybody's skill when it began. */
  skills: optional(perSeat(Schema.Struct({ seat: SeatId, team: optional(Team), ...Skill.fields })))
}

/** What was fixed when the match numbered `round` began. */
export const MatchStart = Schema.Struct({ ...start, round: Count })

/** What it takes to settle a result. */
export const Stakes = Schema.Struct({
  ...start,
  players: perSeat(Schema.Struct({ seat: SeatId, player: PlayerId })),
  /** For a result without places, the seats whose players have left, or were replaced by a bot. */
  forfeits: optional(perSeat(SeatId))
})
export type Stakes = typeof Stakes.Type

/** For each of a player's recent rated matches, oldest first: when it was settled, and the start of each opponent's `PlayerId`. */
export const Meetings = Schema.Array(Schema.Tuple(Schema.Number, Schema.Array(Schema.String)))
export type Meetings = typeof Meetings.Type

export const leaderboardPageMax = 100

export const LeaderboardQuery = Schema.Struct({
  board: Schema.String.pipe(Schema.maxLength(64)),
  limit: optional(Schema.Int.pipe(Schema.between(1, leaderboardPageMax))),
  after: optional(Schema.String.pipe(Schema.maxLength(64))),
  /** Asks for the neighbours of the player who is reading. */
  around: optional(Schema.Boolean)
})
export type LeaderboardQuery = typeof LeaderboardQuery.Type

const Entry = Schema.Struct({
  rank: Count,
  isExact: Schema.Boolean,
  name: Schema.String,
  score: Schema.JsonNumber,
  isOwn: Schema.Boolean
})

export const LeaderboardPage = Schema.Struct({
  entries: Schema.Array(Entry),
  next: Schema.NullOr(Schema.String),
  isRebuilding: optional(Schema.Literal(true))
})

export const ticketLastsMs = 600_000

const Ticket = Schema.String.pipe(Schema.pattern(/^[0-9a-f]{64}$/))

/** The steps of the link with which a guest continues on another device. Only `confirm` uses the ticket up. */
export const GuestLinkRequest = Schema.Union(
  Schema.TaggedStruct("create", {}),
  Schema.TaggedStruct("read", { ticket: Ticket }),
  Schema.TaggedStruct("confirm", { ticket: Ticket, intoAccount: optional(Schema.Literal(true)) })
)
export type GuestLinkRequest = typeof GuestLinkRequest.Type

/** `name` is that of the link's guest, and `isSignedIn` is about the client that has asked. */
export const GuestLinkAnswer = Schema.Struct({ ticket: Ticket, name: Schema.String, isSignedIn: Schema.Boolean })
export type GuestLinkAnswer = typeof GuestLinkAnswer.Type

/** What a page learns about its own player. */
export const OwnPlayer = Schema.Struct({ saved: Schema.Unknown, rating: Schema.Int, isGuest: Schema.Boolean })
