/**
 * The replays that players watch. They hold what clients were shown, so they need no rules. A replay is read one chunk at a
 * time: a frame with whole views, and the frames with differences that follow it (see `core/storage/replays/ReplayFrames`).
 */
import { Schema } from "effect"
import { Account, aliasesMax } from "./Account.ts"
import { bodyBytesMax } from "./Frame.ts"
import { Count, Profile, RoomId, SeatId, Seq } from "./Ids.ts"
import { passesMax, replaysPerPage } from "./Limits.ts"
import { MatchEnd } from "./Match.ts"
import { optional } from "./Optional.ts"
import { bytesUpTo } from "./PlainData.ts"
import { ShownResult } from "./Results.ts"

const Hex = Schema.String.pipe(Schema.pattern(/^[0-9a-f]{32}$/))

/** It follows from the room's secret, so neither a room's name nor its code leads to it. */
export const ReplayId = Hex

/** Sent to each player of a match. A player without a lasting account later proves the seat with `pass`. */
export const ReplayTicket = Schema.TaggedStruct("replay-ticket", {
  room: RoomId,
  /** 0 in a game without matches. */
  round: Count,
  id: ReplayId,
  pass: Schema.NullOr(Hex)
})
export type ReplayTicket = typeof ReplayTicket.Type

/** The part of a replay's description that is stored when it ends. */
export const ReplayEnding = Schema.Struct({
  tickRate: Count,
  /** In a game with `step`, the ticks between two frames while things move. */
  stride: Count,
  /** A replay of 0.7.0 has only the winners. */
  result: Schema.Union(Schema.Null, ShownResult, MatchEnd)
})
export type ReplayEnding = typeof ReplayEnding.Type

export const ReplayInfo = Schema.Struct({
  id: ReplayId,
  room: RoomId,
  version: Count,
  endedAtMs: Count,
  expiresAtMs: Count,
  firstTick: Count,
  lastTick: Count,
  bytes: Count,
  /** Set if it reached its size limit before the match ended. */
  isCut: Schema.Boolean,
  players: Schema.Array(Schema.Struct({ seat: SeatId, name: Profile.fields.name })),
  /** The seat that the caller has played in. */
  ownSeat: Schema.NullOr(SeatId),
  ...ReplayEnding.fields
})
export type ReplayInfo = typeof ReplayInfo.Type

const Cell = Schema.NullOr(bytesUpTo(bodyBytesMax))

/** A log entry's number and tick, and what changed for everybody and for the watcher's seat. */
export const SentFrame = Schema.Tuple(Seq, Count, Cell, Cell)
export type SentFrame = typeof SentFrame.Type

/** The ones to prefer come first. */
const passes = Schema.Array(Hex).pipe(Schema.maxItems(passesMax))

export const ReplayQuery = Schema.Union(
  /** The last chunk that begins at or before this tick and this log entry, or else the first. */
  Schema.TaggedStruct("chunk", {
    id: ReplayId,
    passes,
    /** Null is the shared view. By default it is the caller's own seat. */
    seat: optional(Schema.NullOr(SeatId)),
    tick: optional(Count),
    seq: optional(Count)
  }),
  /** The caller's finished matches, newest first. */
  Schema.TaggedStruct("list", { passes, after: optional(ReplayInfo.pick("endedAtMs", "id")) })
)
export type ReplayQuery = typeof ReplayQuery.Type

export const ReplayRequest = Schema.Union(
  /** `account` is the one that the client's node has verified. A server with `guests` adds its `aliases`. */
  Schema.TaggedStruct("player", {
    query: ReplayQuery,
    account: Schema.NullOr(Account.fields.id),
    aliases: optional(Schema.Array(Account.fields.id).pipe(Schema.maxItems(aliasesMax)))
  }),
  /** An operator sees every replay, from every seat, as it was recorded. */
  Schema.TaggedStruct("operator", { query: ReplayQuery }),
  Schema.TaggedStruct("erase", { account: Account.fields.id, isDryRun: Schema.Boolean }),
  Schema.TaggedStruct("delete", { room: RoomId })
)
export type ReplayRequest = typeof ReplayRequest.Type

export const ReplayChunk = Schema.TaggedStruct("chunk", {
  info: ReplayInfo,
  /** The seat that the frames are for, and those that the caller may choose. */
  seat: Schema.NullOr(SeatId),
  seats: Schema.Array(SeatId),
  frames: Schema.Array(SentFrame).pipe(Schema.minItems(1)),
  isFirst: Schema.Boolean,
  /** Where the next chunk begins. */
  next: Schema.NullOr(Schema.Struct({ seq: Seq, tick: Count }))
})
export type ReplayChunk = typeof ReplayChunk.Type

export const ReplayAnswer = Schema.Union(
  ReplayChunk,
  Schema.TaggedStruct("list", { replays: Schema.Array(ReplayInfo).pipe(Schema.maxItems(replaysPerPage)) }),
  /** The rooms whose replays are deleted, or would be. */
  Schema.TaggedStruct("deleted", { rooms: Schema.Array(RoomId) }),
  Schema.TaggedStruct("refused", {
    reason: Schema.Literal("no-room", "locked", "refused", "invalid", "unreachable"),
    detail: Schema.String
  })
)
export type ReplayAnswer = typeof ReplayAnswer.Type
export type ReplayRefusal = Extract<ReplayAnswer, { readonly _tag: "refused" }>
