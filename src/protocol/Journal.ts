/** What journals and replays hold besides events: `docs/journal.md` has the layout of their files. */
import { Schema } from "effect"
import { Event, Head, LineageEntry, RoomSnapshot } from "./Event.ts"
import { Count, Name, Profile, RoomId, SeatId, Seq } from "./Ids.ts"
import { RoomOptions } from "./Match.ts"

/** Raised with every change that an older program could not read. */
export const formatVersion = 1

/** The first record of every file, and the same in all formats to come. */
export const Header = Schema.TaggedStruct("header", {
  format: Count,
  game: Name,
  version: Count,
  /** The hash of the codec by which events are written. */
  codec: Count
})
export type Header = typeof Header.Type

/** For whoever looks into a replay without its game. Nothing is proved by it. */
export const About = Schema.TaggedStruct("about", {
  room: RoomId,
  seed: Schema.Int,
  options: Schema.NullOr(RoomOptions),
  tickRate: Count,
  schemas: Schema.Struct({ State: Schema.String, Input: Schema.String }),
  players: Schema.Array(Profile),
  reigns: Schema.Array(LineageEntry)
})
export type About = typeof About.Type

/** How a replay says that it ends. Its frame's checksum is that of all frames before it. */
export const Trailer = Schema.TaggedStruct("trailer", {
  seq: Seq,
  hash: Count,
  outcome: Schema.Struct({
    standings: Schema.Array(Schema.Struct({ seat: SeatId, score: Schema.Number, gamesWon: Schema.Number })),
    winner: Schema.NullOr(SeatId),
    over: Schema.Boolean
  })
})
export type Trailer = typeof Trailer.Type

/** A node and its host have folded the same event to two states. `before`: the node's state before that event. */
export const Desync = Schema.TaggedStruct("desync", {
  before: RoomSnapshot,
  event: Event,
  ours: RoomSnapshot,
  theirs: RoomSnapshot
})
export type Desync = typeof Desync.Type

/** The records that are MessagePack. */
export const PlainRecord = Schema.Union(
  Header,
  About,
  Trailer,
  Desync,
  Schema.TaggedStruct("snapshot", { state: RoomSnapshot }),
  /** The room has ended there. */
  Schema.TaggedStruct("end", { head: Head }),
  /** The records before it stand for all older files of the write-ahead log. */
  Schema.TaggedStruct("checkpoint", {})
)
export type PlainRecord = typeof PlainRecord.Type

/** One room's life in a journal. `id`: its name and seed, as `main-3fa1c2d0`. */
export const Recording = Schema.Struct({
  id: Schema.String.pipe(Schema.pattern(/^[a-z0-9-]{1,48}$/)),
  bytes: Count,
  /** When it was last written to, in milliseconds since 1970. */
  atMs: Schema.Number
})
export type Recording = typeof Recording.Type

/** What is amiss at a node though play goes on: its journal's disk is `slow`, its journal has `stopped`, its state has `differed`. */
export const Trouble = Schema.Struct({
  what: Schema.Literal("slow", "stopped", "differed"),
  /** For who runs the node. */
  detail: Schema.String
})
export type Trouble = typeof Trouble.Type
