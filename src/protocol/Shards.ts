/**
 * The messages between a cluster's runners and gateways. A runner sends its registry before any message that depends on
 * it.
 */
import { Schema } from "effect"
import { Head, roomsMax, RoomSnapshot } from "./Event.ts"
import { bodyBytesMax } from "./Frame.ts"
import { Introduction } from "./Handshake.ts"
import { Count, Epoch, RoomId, SeatId, Seq, TokenHash } from "./Ids.ts"
import { listChangesOf } from "./ListChanges.ts"
import { optional } from "./Optional.ts"
import { bytesUpTo } from "./PlainData.ts"
import { Registry, Shard, shardCount, ShardGroup } from "./Registry.ts"
import { membersMax } from "./Reign.ts"
import { RulesId } from "./RulesId.ts"
import { RoomSummary } from "./Session.ts"

/** The most seats that one greeting of a gateway names. */
export const waitingSeatsMax = 2_048

const upTo = <A, I>(most: number, item: Schema.Schema<A, I>) => Schema.Array(item).pipe(Schema.maxItems(most))

/** Bit-packed events of several rooms (`core/data/codec/Logs`), with the epoch of each room's events. */
const logs = { bits: bytesUpTo(bodyBytesMax), epochs: upTo(roomsMax, Epoch) }

/**
 * A heartbeat between runners, sent four times a second. `echo` is the receiver's last `[by, atMs]` and renews its
 * lease.
 */
export const Pulse = Schema.TaggedStruct("pulse", {
  by: Count,
  atMs: Schema.Finite,
  echo: Schema.NullOr(Schema.Tuple(Count, Schema.Finite)),
  suspects: upTo(membersMax, Count),
  /** The number of gateways linked to the sender. */
  gateways: Count
})
export type Pulse = typeof Pulse.Type

/** The sender's. If the owner has another one, it sends records for plain ticks too. */
const { fingerprint } = RulesId.fields

/** See `core/room/Trail`. The receiver checks a call with this, and its arguments with the game's schemas. */
export const TrailCall = Schema.Union(
  Schema.Tuple(Schema.Literal("timers")),
  Schema.Tuple(Schema.Literal("step"), Schema.Array(Schema.Struct({ seat: SeatId, input: Schema.Unknown }))),
  Schema.Tuple(Schema.Literal("move"), Schema.Unknown, SeatId)
)
export const trailCallsMax = 32

export const ShardMessage = Schema.Union(
  // Owner to standby. A shard's changes are numbered as steps, restarting in each epoch. A `copy` replaces all steps up
  // to its own. A step has a record (`core/cluster/RecordStream`) unless the standby may apply its events.
  Schema.TaggedStruct("steps", {
    to: Count,
    ...logs,
    steps: upTo(roomsMax, Count),
    records: upTo(roomsMax, Schema.NullOr(bytesUpTo(bodyBytesMax)))
  }),
  Schema.TaggedStruct("copy", {
    to: Count,
    shard: Shard,
    epoch: Epoch,
    turn: Count,
    step: Count,
    rooms: upTo(roomsMax, RoomSnapshot),
    /** The rooms that do not fit into the message. The next owner loads them from the journal. */
    omitted: optional(upTo(roomsMax, RoomId))
  }),
  // Standby to owner: `[shard, epoch, step, turn]`, where `turn` identifies the copy that the standby started from.
  Schema.TaggedStruct("held", {
    by: Count,
    shards: upTo(shardCount, Schema.Tuple(Shard, Epoch, Count, Count)),
    fingerprint
  }),
  // Gateway to runner. `accounts` is set if the gateway has `onAuth`.
  Schema.TaggedStruct("gateway", {
    group: ShardGroup,
    accounts: Schema.optionalWith(Schema.Literal(true), { exact: true }),
    /** It holds the rooms of the runner's latest `lobby`, and so can read `changes`. */
    holdsRooms: optional(Schema.Literal(true)),
    /** The seats that are claimed by clients whom it keeps waiting. */
    waiting: optional(Schema.Array(Schema.Tuple(RoomId, TokenHash)).pipe(Schema.maxItems(waitingSeatsMax))),
    /** It has just refused a connection, without asking for a seat. */
    isFull: optional(Schema.Literal(true)),
    /** It is closing its clients' connections. */
    isLeaving: optional(Schema.Literal(true))
  }),
  Schema.TaggedStruct("watch", { room: RoomId, epoch: Epoch, head: Schema.NullOr(Head), fingerprint }),
  Schema.TaggedStruct("unwatch", { room: RoomId }),
  // Runner to gateway: only what clients may see.
  Schema.TaggedStruct("events", logs),
  Schema.TaggedStruct("room", { epoch: Epoch, state: RoomSnapshot }),
  Schema.TaggedStruct("difference", {
    room: RoomId,
    epoch: Epoch,
    bytes: bytesUpTo(bodyBytesMax),
    /** For predicting clients: each `TrailCall` since the event `since`. */
    trail: optional(Schema.Struct({ since: Seq, calls: upTo(trailCallsMax, Schema.Unknown) }))
  }),
  Schema.TaggedStruct("absent", { room: RoomId }),
  Schema.TaggedStruct("lobby", {
    /** Empty if there are `changes`, which apply to the lobby with the previous `number`. */
    rooms: upTo(roomsMax, RoomSummary),
    changes: optional(listChangesOf(RoomSummary).pipe(Schema.maxItems(roomsMax))),
    number: Count,
    /** `paused`: the runner has no lease, so it hosts nothing. `storage`: its rooms play, but its storage fails. */
    problem: optional(Schema.Literal("paused", "storage")),
    /** Also set while the runner is `paused`. */
    isStorageFailing: optional(Schema.Literal(true)),
    /** Set while the runner waits only for old runners that it cannot reach to stop. */
    awaitsHandover: optional(Schema.Literal(true)),
    /** As in `Cluster`. */
    hasMoreRooms: optional(Schema.Literal(true)),
    /** The runner refuses this gateway, which lacks `onAuth`. */
    needsAccounts: optional(Schema.Literal(true)),
    gateways: upTo(membersMax, Introduction.pick("peerId", "name", "address", "clientPort", "page"))
  }),
  // Every runner broadcasts the registry, so receivers decode `body` only if the version is new.
  Schema.TaggedStruct("registry", { ...Registry.pick("foundedMs", "version").fields, body: bytesUpTo(bodyBytesMax) }),
  Pulse
)
export type ShardMessage = typeof ShardMessage.Type
export type ShardMessageOf<T extends ShardMessage["_tag"]> = Extract<ShardMessage, { readonly _tag: T }>

export const Callee = Schema.Literal(
  "entity",
  "trace",
  "members",
  "rooms",
  "party",
  "move",
  "orders"
)

/** A message between two tabs that needs no answer. Each channel defines the schema of its bodies. */
export const Notice = Schema.TaggedStruct("notice", {
  channel: Schema.String.pipe(Schema.maxLength(16)),
  body: bytesUpTo(bodyBytesMax)
})
export type Notice = typeof Notice.Type

/**
 * A request and its single response, whose body is null if there is no answer. Each callee defines the schemas of its
 * bodies.
 */
export const CallMessage = Schema.Union(
  Schema.TaggedStruct("call", { id: Count, callee: Callee, body: bytesUpTo(bodyBytesMax) }),
  Schema.TaggedStruct("answer", { id: Count, body: Schema.NullOr(bytesUpTo(bodyBytesMax)) }),
  Notice
)
