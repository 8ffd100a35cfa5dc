/** The registry in a cluster's shared storage: which runners exist, and which of them holds each shard. */
import { Schema } from "effect"
import { Account } from "./Account.ts"
import { IpAddress, Port } from "./Discovery.ts"
import { bodyBytesMax } from "./Frame.ts"
import { Nonce } from "./Handshake.ts"
import { Count, Epoch, Name, PeerId, RoomId, Seq } from "./Ids.ts"
import { Listing } from "./Listing.ts"
import { optional } from "./Optional.ts"
import { bytesUpTo } from "./PlainData.ts"
import { membersMax, ReignCause } from "./Reign.ts"
import { SignIns } from "./Stores.ts"

/** The number of shards per game version. Each room belongs to one shard. */
export const shardCount = 60
export const Shard = Schema.Int.pipe(Schema.between(0, shardCount - 1))

/** Names the runners and shards of one game version: `v`, the version, `-` and a hash of the game's schemas. */
export const ShardGroup = Schema.String.pipe(Schema.pattern(/^v\d{1,16}-\d{1,16}$/))

const flag = optional(Schema.Literal(true))

/** A runner that asks to join. `process` is its random identity, and `peerId` names its links. */
export const Applicant = Schema.Struct({
  peerId: PeerId,
  process: Nonce,
  name: Name,
  address: IpAddress,
  port: Port,
  /** The name that it advertises, if any. Peers dial that instead of `address`. */
  host: optional(Schema.String.pipe(Schema.maxLength(253))),
  group: ShardGroup
})
export type Applicant = typeof Applicant.Type

/** Where other runners and gateways reach a runner. */
export type AdvertisedPlace = Pick<Applicant, "address" | "host" | "port">

export const Member = Schema.Struct({
  ...Applicant.fields,
  /** Assigned from 1 and never reused. A removed runner rejoins with a new number and no shards. */
  number: Count,
  isDraining: Schema.Boolean,
  /** Whether all other members know of this member. */
  isKnown: Schema.Boolean,
  /**
   * Set until it has held a room, as owner or standby, and while a successor waits for it. It then gets no allowance for an
   * outage, so others need not wait one out.
   */
  isUnused: flag,
  /** The registry version at which it was asked to prove that it is alive. Reset to 0 once it has. */
  challenged: Count,
  /** The last challenge that came from a successor which cannot reach it (`core/cluster/Membership`). */
  awaited: optional(Count)
})
export type Member = typeof Member.Type

/** The ownership of a shard. `owner` and `standby` are member numbers; `standby` is 0 if there is none. */
export const Lock = Schema.Struct({
  /** The registry version at which the owner acquired the shard. */
  epoch: Epoch,
  /** The registry version at which this lock last changed. */
  turn: Count,
  owner: Count,
  standby: Count,
  /**
   * `start` means that the shard had no owner, so its rooms come from the journal. Otherwise the owner was its standby.
   */
  cause: ReignCause
})
export type Lock = typeof Lock.Type

/** How many backups each of the latest runner processes has taken, the most recent last. An older copy of the storage lacks some. */
export const backupCountsMax = 32
export const BackupCounts = Schema.Array(Schema.Struct({ process: Nonce, count: Count })).pipe(
  Schema.maxItems(backupCountsMax)
)
export type BackupCounts = typeof BackupCounts.Type

/** The backup that a restore has begun to put into the storage, named by its checksum. */
export const Restore = Schema.Struct({ backup: Nonce, isDone: Schema.Boolean })

export const Registry = Schema.Struct({
  /** The format of the registry and of its cluster's rows. Only a `join` raises it. */
  format: optional(Count),
  /**
   * When the first runner joined, in milliseconds since 1970. It distinguishes a wiped storage from its predecessor.
   */
  foundedMs: Count,
  /** The storage's random id, which its backups carry. A `join` gives it one, and a restore a new one. */
  id: optional(Nonce),
  /** The ways to sign in that its servers have had. Missing until a runner has reported its own. */
  signIns: optional(SignIns),
  backups: optional(BackupCounts),
  restore: optional(Restore),
  /** Grows by one with every change. */
  version: Count,
  /** The last member number that was assigned. */
  joined: Count,
  members: Schema.Array(Member).pipe(Schema.maxItems(membersMax)),
  locks: Schema.Record({
    key: Schema.String,
    value: Schema.Array(Schema.NullOr(Lock)).pipe(Schema.itemsCount(shardCount))
  }),
  /** The highest version above 1 that has joined, and the lower one that has joined since, if any. */
  highest: optional(Count),
  rolledBackTo: optional(Count),
  /** When a newer version last came back after an older one had served alone. */
  returned: optional(Schema.Struct({ atMs: Count, above: Count }))
})
export type Registry = typeof Registry.Type

/** A storage keeps this many keys, which is twice as many as two full clusters need during a deploy. */
export const keysMax = 4 * membersMax

/** The X25519 keys that runners and gateways have registered, newest first; see `core/cluster/KeyRing`. */
export const PublicKeys = Schema.Array(Schema.String.pipe(Schema.pattern(/^[0-9a-f]{64}$/))).pipe(
  Schema.maxItems(keysMax)
)

/**
 * Sets a shard's standby, or swaps owner and standby if `standby` is null. Ignored unless the lock is still at `turn`.
 */
export const LockChange = Schema.Struct({ shard: Shard, turn: Count, standby: Schema.NullOr(Count) })
export type LockChange = typeof LockChange.Type

/**
 * The registry's commands; see `core/cluster/Registry`. Each names the state it was based on, so it is safe if delayed
 * or repeated.
 */
export const Command = Schema.Union(
  Schema.TaggedStruct("join", {
    applicant: Applicant,
    joined: Count,
    atMs: Count,
    isUnused: flag,
    // The ways to sign in that the runner has, and those that its operator has given up.
    signIns: optional(Schema.Struct({ has: SignIns, drops: SignIns }))
  }),
  Schema.TaggedStruct("backed-up", { process: Nonce, count: Count }),
  // A backup is about to be restored, and then has been.
  Schema.TaggedStruct("renew", { id: Nonce, signIns: SignIns, backup: Nonce }),
  Schema.TaggedStruct("filled", { backup: Nonce }),
  // `isUsed` also clears the member's `isUnused`. `waives` sets it, if that challenge is still open.
  Schema.TaggedStruct("say", {
    by: Count,
    what: Schema.Literal("known", "alive", "draining", "leaving"),
    isUsed: flag,
    waives: optional(Count)
  }),
  Schema.TaggedStruct("remove", { by: Count, whom: Count, cause: ReignCause }),
  Schema.TaggedStruct("challenge", { whom: Count, isSuccessor: flag }),
  Schema.TaggedStruct("expel", { whom: Count, challenged: Count, ifUnused: flag }),
  // The storage has been restored from a dump, so its members hold no lease in it.
  Schema.TaggedStruct("restored", { joined: Count }),
  Schema.TaggedStruct("acquire", { by: Count, shards: Schema.Array(Shard).pipe(Schema.maxItems(shardCount)) }),
  Schema.TaggedStruct("change", { by: Count, changes: Schema.Array(LockChange).pipe(Schema.maxItems(shardCount)) })
)
export type Command = typeof Command.Type

/** A row of a room's journal: a snapshot at `seq`, or a batch of events that ends at `seq`. */
export const JournalRow = Schema.Struct({
  room: RoomId,
  shard: Shard,
  epoch: Epoch,
  seq: Seq,
  isSnapshot: Schema.Boolean,
  bytes: bytesUpTo(bodyBytesMax),
  /** Replaces the room's listing, or removes it if it has no `wakeAtMs`. It is not returned with the journal. */
  listing: optional(Listing),
  /** Set if the rows that this one replaces hold an erased account, so that a storage must drop their bytes soon. */
  erases: optional(Schema.Literal(true)),
  /** Set for a finished room of quick match, which even a storage that keeps idle rooms deletes 30 days after its last row. */
  isSpent: optional(Schema.Literal(true))
})
export type JournalRow = typeof JournalRow.Type
export const JournalRows = Schema.Array(JournalRow)

export { duePerPage, movedEpoch } from "./JournalLimits.ts"

/** Moves a room from the group `from` to the group `to`, where `row`, a snapshot, replaces whatever it had. */
export const Transfer = Schema.Struct({
  from: ShardGroup,
  /** The room's last row in `from`. The transfer fails if there is a later one. */
  last: JournalRow.pick("shard", "epoch", "seq"),
  /** Unless its owner has sealed the room, the transfer fails while its shard has an owner. */
  isSealed: Schema.Boolean,
  to: ShardGroup,
  row: JournalRow
})
export type Transfer = typeof Transfer.Type

/** A listed room that has to wake. */
export const DueRoom = Schema.Struct({ wakeAtMs: Count, room: RoomId })
export type DueRoom = typeof DueRoom.Type

/** Asks for a group's next `duePerPage` rooms that wake by `untilMs`, in order of time and name. */
export const DueQuery = Schema.Struct({ group: ShardGroup, untilMs: Count, after: Schema.NullOr(DueRoom) })
export type DueQuery = typeof DueQuery.Type

/**
 * Asks for the names of a group's next `duePerPage` rooms that have not moved. With `isUnfinished`, only for those whose
 * journal does not end with a snapshot.
 */
export const NamesQuery = Schema.Struct({
  group: ShardGroup,
  isUnfinished: Schema.Boolean,
  after: Schema.NullOr(RoomId)
})
export type NamesQuery = typeof NamesQuery.Type

export const ListedRoom = Schema.Struct({ room: RoomId, listing: Listing })
export type ListedRoom = typeof ListedRoom.Type

/** Examines the next `limit` names that the groups have rows for, in the storage's own order of names. */
export const Search = Schema.Struct({
  groups: Schema.Array(ShardGroup),
  after: Schema.NullOr(RoomId),
  before: optional(RoomId),
  limit: Count,
  /** Examines only the rooms whose listing has a seat of this account. */
  account: optional(Account.fields.id),
  /** Of the rooms examined, returns only those with these bytes in a row. */
  containing: optional(bytesUpTo(bodyBytesMax))
})
export type Search = typeof Search.Type

/** A name appears once for each group. `next` is the last name examined, or null if there are no more. */
export const SearchPage = Schema.Struct({
  found: Schema.Array(Schema.Struct({ group: ShardGroup, room: RoomId, listing: optional(Listing) })),
  next: Schema.NullOr(RoomId)
})
export type SearchPage = typeof SearchPage.Type

/** One group's rows of a name. `last` and `isSealed` are conditions, as in a `Transfer`. */
export const PurgeTarget = Schema.Struct({
  group: ShardGroup,
  room: RoomId,
  ...Transfer.pick("last", "isSealed").fields,
  /** Leaves the mark of a moved room, which fences off that group's runners. */
  leavesMark: Schema.Boolean
})
export type PurgeTarget = typeof PurgeTarget.Type

/** Deletes the targets with their listings, and then appends `rows` to `group`. It fails unless `shard` has `epoch`. */
export const Purge = Schema.Struct({
  group: ShardGroup,
  shard: Shard,
  epoch: Epoch,
  targets: Schema.Array(PurgeTarget).pipe(Schema.minItems(1)),
  rows: JournalRows
})
export type Purge = typeof Purge.Type
