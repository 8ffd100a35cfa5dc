/** The records, other than events, in journals and replays. `docs/journal.md` describes the file layout. */
import { Schema } from "effect"
import { Event, Head, LineageEntry, RoomSnapshot } from "./Event.ts"
import { Count, Name, Profile, RoomId, roomText, SeatId, Seq } from "./Ids.ts"
import { RoomOptions } from "./Match.ts"
import { optional } from "./Optional.ts"
import { bytesUpTo } from "./PlainData.ts"
import { RulesId } from "./RulesId.ts"

/** Increased with every change that older releases cannot read. */
export const formatVersion = 1
/** The write-ahead log has had its own format since it got state records. */
export const logFormatVersion = 2

/** The first record of every file. Its layout stays the same in all future formats. */
export const Header = Schema.TaggedStruct("header", {
  format: Count,
  game: Name,
  version: Count,
  /** The hash of the codec that encodes the events. */
  codec: Count,
  /** In a write-ahead log: the rules of the node that wrote it, and any higher version that has run on this storage. */
  rules: optional(RulesId),
  highestVersion: optional(Count),
  /** When a newer version last came back after this older one. */
  returned: optional(Schema.Struct({ atMs: Count, above: Count }))
})
export type Header = typeof Header.Type

/** Metadata for tools that read a replay without having its game. It is not verified. */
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

/** A replay's declared final state. The checksum of its frame covers all preceding frames. */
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

/**
 * Records that a node and its host got different states from the same event. `before` is the node's state before it.
 */
export const Desync: Schema.TaggedStruct<
  "desync",
  { before: typeof RoomSnapshot; event: typeof Event; ours: typeof RoomSnapshot; theirs: typeof RoomSnapshot }
> = Schema.TaggedStruct("desync", {
  before: RoomSnapshot,
  event: Event,
  ours: RoomSnapshot,
  theirs: RoomSnapshot
})
export type Desync = typeof Desync.Type

/** The records that are stored as MessagePack. */
export const PlainRecord = Schema.Union(
  Header,
  About,
  Trailer,
  Desync,
  Schema.TaggedStruct("snapshot", { state: RoomSnapshot }),
  /** The room ended at this head. */
  Schema.TaggedStruct("end", { head: Head }),
  /**
   * The preceding records supersede all older files of the write-ahead log. With `onlyTicksFollow`, the file has no
   * other event from here to its next checkpoint or its end. Only the tabs of release 0.4.0 set it.
   */
  Schema.TaggedStruct("checkpoint", { onlyTicksFollow: optional(Schema.Literal(true)) })
)
export type PlainRecord = typeof PlainRecord.Type

/** A state record in a write-ahead log (see `core/room/StateRecords`). Its frame limits its size. */
export const StoredState = Schema.Struct({ room: RoomId, bytes: bytesUpTo(2 ** 24), sum: optional(Count) })

/** One room's history in a journal. `id` is the room's name and seed, such as `main-3fa1c2d0`. */
export const Recording = Schema.Struct({
  id: roomText(48),
  bytes: Count,
  /** When it was last written to, in milliseconds since 1970. */
  atMs: Schema.Number,
  /**
   * Set if the match is not an ordinary past one: its log was set `aside` for another version, cluster or node, is
   * `damaged`, or was `replaced` by a longer one; or it is a history that was `undone`.
   */
  note: optional(Schema.Literal("aside", "damaged", "replaced", "undone"))
})
export type Recording = typeof Recording.Type

export { Trouble } from "./Condition.ts"
