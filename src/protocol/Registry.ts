/** What the runners of a cluster agree on in their storage: who they are, and who holds which shard. */
import { Schema } from "effect"
import { IpAddress, Port } from "./Discovery.ts"
import { bodyBytesMax } from "./Frame.ts"
import { Nonce } from "./Handshake.ts"
import { Count, Epoch, Name, PeerId, RoomId, Seq } from "./Ids.ts"
import { bytesUpTo } from "./PlainData.ts"
import { membersMax, ReignCause } from "./Reign.ts"

/** Rooms are placed by shards: so many for each version of the game. */
export const shardCount = 60
export const Shard = Schema.Int.pipe(Schema.between(0, shardCount - 1))

/** The runners of one version of the game, and their shards: `v`, the version, and a hash of the game's schemas. */
export const ShardGroup = Schema.String.pipe(Schema.pattern(/^v\d{1,16}-\d{1,16}$/))

/** `peerId` stands for its address and port, `process` for one start there. */
export const Applicant = Schema.Struct({
  peerId: PeerId,
  process: Nonce,
  name: Name,
  address: IpAddress,
  port: Port,
  group: ShardGroup
})
export type Applicant = typeof Applicant.Type

export const Member = Schema.Struct({
  ...Applicant.fields,
  /** From 1, never given twice: a runner that was removed comes back with another number, and holds nothing. */
  number: Count,
  isDraining: Schema.Boolean,
  /** All other members know that it is one. */
  isKnown: Schema.Boolean,
  /** The version at which it was asked to show that it lives; 0 once it has. */
  challenged: Count
})
export type Member = typeof Member.Type

/** The reign of a shard's rooms. Runners go by their numbers; `standby` 0: there is none. */
export const Lock = Schema.Struct({
  /** The registry's version when the owner got it. */
  epoch: Epoch,
  /** The registry's version when anything of this lock changed last. */
  turn: Count,
  owner: Count,
  standby: Count,
  /** `start`: nobody held it, so its rooms are in the journal. Otherwise the owner was its standby. */
  cause: ReignCause
})
export type Lock = typeof Lock.Type

export const Registry = Schema.Struct({
  /** When its first runner came, in milliseconds since 1970: tells a storage that was emptied from the one before. */
  foundedMs: Count,
  /** Grows by one with every change. */
  version: Count,
  /** The last number that was given. */
  joined: Count,
  members: Schema.Array(Member).pipe(Schema.maxItems(membersMax)),
  locks: Schema.Record({
    key: Schema.String,
    value: Schema.Array(Schema.NullOr(Lock)).pipe(Schema.itemsCount(shardCount))
  })
})
export type Registry = typeof Registry.Type

/** With `standby` that one stands by from now on; with null the owner and its standby change places. Void unless the lock is at `turn`. */
export const LockChange = Schema.Struct({ shard: Shard, turn: Count, standby: Schema.NullOr(Count) })
export type LockChange = typeof LockChange.Type

/** Any of them may come late or twice: each names what it was decided on. `core/standby/Registry` says what they do. */
export const Command = Schema.Union(
  Schema.TaggedStruct("join", { applicant: Applicant, joined: Count, atMs: Count }),
  Schema.TaggedStruct("say", { by: Count, what: Schema.Literal("known", "alive", "draining", "leaving") }),
  Schema.TaggedStruct("remove", { by: Count, whom: Count, cause: ReignCause }),
  Schema.TaggedStruct("challenge", { whom: Count }),
  Schema.TaggedStruct("expel", { whom: Count, challenged: Count }),
  Schema.TaggedStruct("acquire", { by: Count, shards: Schema.Array(Shard).pipe(Schema.maxItems(shardCount)) }),
  Schema.TaggedStruct("change", { by: Count, changes: Schema.Array(LockChange).pipe(Schema.maxItems(shardCount)) })
)
export type Command = typeof Command.Type

/** A piece of a room's journal: its snapshot at `seq`, or some events up to there. */
export const JournalRow = Schema.Struct({
  room: RoomId,
  shard: Shard,
  epoch: Epoch,
  seq: Seq,
  isSnapshot: Schema.Boolean,
  bytes: bytesUpTo(bodyBytesMax)
})
export type JournalRow = typeof JournalRow.Type
export const JournalRows = Schema.Array(JournalRow)

/** What is asked of a storage over Raft. */
export const StorageRequest = Schema.Union(
  Schema.TaggedStruct("commit", { command: Command }),
  Schema.TaggedStruct("append", { group: ShardGroup, rows: JournalRows }),
  Schema.TaggedStruct("registry", {}),
  Schema.TaggedStruct("journal", { group: ShardGroup, room: RoomId })
)
export type StorageRequest = typeof StorageRequest.Type
