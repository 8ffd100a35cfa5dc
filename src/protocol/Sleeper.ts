/** A node's record of a sleeping room, and the messages with which nodes keep these records equal. */
import { Schema } from "effect"
import { Head, roomsMax } from "./Event.ts"
import { bodyBytesMax } from "./Frame.ts"
import { Count, RoomId } from "./Ids.ts"
import { Listing } from "./Listing.ts"
import { optional } from "./Optional.ts"
import { bytesUpTo } from "./PlainData.ts"

/** Raise it with every change that an older release would misread. */
export const sleeperFormat = 1

/** Enough of a room's state to decide which of two copies continues. */
export const Mark = Schema.Struct({
  ...Head.pick("room", "reign", "seq", "clock", "ended", "why").fields,
  seed: Schema.Int,
  /** The version of the game that saved it. */
  version: Count,
  /** In milliseconds since 1970. */
  openedAtMs: Schema.Finite,
  /** Whether the room was opened after another of its name had ended. */
  isSuccessor: Schema.Boolean,
  /** Set if the state shows no action, input or waiting effect. */
  isUnplayed: optional(Schema.Literal(true))
})
export type Mark = typeof Mark.Type

/** The first record of a sleeping room's file. The state follows, unless the room has ended. */
export const Sleeper = Schema.Struct({
  format: Schema.Literal(sleeperFormat),
  ...Mark.fields,
  /** The oldest version that the saving one has migrations for. Versions before it have rooms of their own. */
  oldestVersion: Count,
  savedAtMs: Count,
  listing: Schema.NullOr(Listing)
})
export type Sleeper = typeof Sleeper.Type

/** A file must fit into one message, together with the message's other fields. */
export const fileBytesMax = bodyBytesMax - 512

/** Nodes compare one hash for each of this many buckets of rooms. */
export const bucketCount = 256
export const marksPerReplyMax = 512
export const filesPerBatchMax = 256

const flag = optional(Schema.Literal(true))
const File = bytesUpTo(fileBytesMax)
/** `evicts`: the peer drops its awake copy, unless that is newer. */
const Put = Schema.Struct({ file: File, evicts: Schema.Boolean })
export type Put = typeof Put.Type
const batchOf = <A, I>(item: Schema.Schema<A, I>) => Schema.Array(item).pipe(Schema.maxItems(filesPerBatchMax))

/** `isDamaged`: the node had this copy, but can no longer read it. */
const ListedMark = Schema.Struct({ ...Mark.fields, isDamaged: flag })
export type ListedMark = typeof ListedMark.Type

/** From the host to a peer. `isStored`: the sender's sleeping rooms survive its restart. */
export const Request = Schema.Union(
  Schema.TaggedStruct("hashes", { isStored: Schema.Boolean }),
  Schema.TaggedStruct("list", {
    bucket: Schema.Int.pipe(Schema.between(0, bucketCount - 1)),
    after: Schema.NullOr(RoomId)
  }),
  // `left` counts the rooms that have yet to be copied, including these.
  Schema.TaggedStruct("get-all", { rooms: batchOf(RoomId) }),
  Schema.TaggedStruct("put-all", { files: batchOf(Put), left: Count })
)
export type Request = typeof Request.Type

/** Each request's reply has that request's tag, or else is `failed`. */
export const Reply = Schema.Union(
  Schema.TaggedStruct("hashes", {
    hashes: Schema.Array(Count).pipe(Schema.itemsCount(bucketCount)),
    isStored: Schema.Boolean
  }),
  Schema.TaggedStruct("list", { marks: Schema.Array(ListedMark).pipe(Schema.maxItems(marksPerReplyMax)) }),
  /** The files of as many of the first rooms as fit. */
  Schema.TaggedStruct("get-all", { files: batchOf(Schema.NullOr(File)).pipe(Schema.minItems(1)) }),
  Schema.TaggedStruct("put-all", {}),
  Schema.TaggedStruct("failed", { detail: Schema.String.pipe(Schema.maxLength(1_000)) })
)
export type Reply = typeof Reply.Type

/** The body of a `sleep` message. */
export const SleepMessage = Schema.Union(
  Schema.TaggedStruct("request", { id: Count, request: Request }),
  Schema.TaggedStruct("reply", { id: Count, reply: Reply }),
  /** To the host, every second: the sender's clients watch these rooms. `hasDamage` asks for another comparison. */
  Schema.TaggedStruct("watched", { rooms: Schema.Array(RoomId).pipe(Schema.maxItems(roomsMax)), hasDamage: flag })
)
export type SleepMessage = typeof SleepMessage.Type
