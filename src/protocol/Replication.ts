/** The messages that replicate a room's log from the host to the other nodes. */
import { Schema } from "effect"
import { Cuts, Event, Head, roomsMax, RoomSnapshot } from "./Event.ts"
import { bodyBytesMax } from "./Frame.ts"
import { Count, RoomId, Seq } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { bytesUpTo } from "./PlainData.ts"
import { marks, ReignRef } from "./Reign.ts"

/** The maximum number of events in one frame. A follower that is further behind gets a snapshot. */
export const eventsPerFrameMax = 1200

/** Asks where a node's logs end. A new host sends it to every live peer, and any host sends it to a node that joins. */
export const SyncRequest = Schema.TaggedStruct("sync-request", { ...marks, reign: ReignRef })

/** Requests a room's full state. A new host sends it to the peer with the most advanced log. */
export const SyncFetch = Schema.TaggedStruct("sync-fetch", { reign: ReignRef, room: RoomId })

export const SyncMessage = Schema.Union(SyncRequest, SyncFetch)
export type SyncMessage = typeof SyncMessage.Type

const Heads = Schema.Array(Head).pipe(Schema.maxItems(roomsMax))

/** The last event of a log, and the reign that ordered it. */
const LogEnd = Schema.Struct({ reign: ReignRef, seq: Seq })

/**
 * The answer to `sync-request`: where the node's logs ended before the new reign began. `forgot` means that the node
 * took part in earlier reigns but lost their logs in a restart.
 */
export const SyncAnswer = Schema.TaggedStruct("sync-answer", {
  ...marks,
  reign: ReignRef,
  forgot: Schema.Boolean,
  /**
   * The hash of the node's codec for `packed` events. If it is missing or differs from the host's, the node gets
   * `events`.
   */
  codec: optional(Count),
  /** Set if the node stores sleeping rooms, which `heads` does not list. */
  sleeps: optional(Schema.Literal(true)),
  /** A hash of the node's records of deleted matches. Set if it takes `backend` messages. */
  deletions: optional(Count),
  /** The rooms that the node knows of, but cannot open. */
  blocked: optional(Heads),
  heads: Heads
})

/** The answer to `sync-fetch`. */
export const SyncState = Schema.TaggedStruct("sync-state", { reign: ReignRef, snapshot: RoomSnapshot })

/** Positions in the logs of one or more rooms. */
const Reached = Cuts.pipe(Schema.minItems(1))

/** A cumulative acknowledgement: the node has applied and holds the logs up to these positions. */
export const Held = Schema.TaggedStruct("held", { reign: ReignRef, logs: Reached })

/** `Held` in bit-packed form (`core/data/codec/Logs`), for a host that sends `packed` events. */
export const Holds = Schema.TaggedStruct("holds", { bits: bytesUpTo(bodyBytesMax) })

/**
 * A negative acknowledgement: the events received do not continue from `head`, where the node's log ends. The host
 * resends everything after it, or sends a snapshot if those events are gone or `head` is not in its log. A null `head`
 * means that the node does not have the room.
 */
export const Missing = Schema.TaggedStruct("missing", { reign: ReignRef, room: RoomId, head: Schema.NullOr(LogEnd) })

/**
 * The node got a different state from the same events and needs a snapshot. `hashes` are its latest state hashes, up to
 * `seq`.
 */
export const Differs = Schema.TaggedStruct("differs", {
  reign: ReignRef,
  room: RoomId,
  seq: Seq,
  hashes: optional(Schema.Array(Count).pipe(Schema.maxItems(eventsPerFrameMax)))
})

/** An encoded `SleepMessage`, between a host and a peer that both store sleeping rooms. */
const Sleep = Schema.TaggedStruct("sleep", { reign: ReignRef, body: bytesUpTo(bodyBytesMax) })

/** An encoded `PortMessage`. */
const Backend = Schema.TaggedStruct("backend", { reign: ReignRef, body: bytesUpTo(bodyBytesMax) })

/** These logs exist, but their states cannot be had. It also stands in for a `snapshot` or `sync-state` that is unreadable. */
const Blocked = Schema.TaggedStruct("blocked", { reign: ReignRef, heads: Heads })

/** The follower cannot hold this room, and has stored its head instead. */
const Declined = Schema.TaggedStruct("declined", { reign: ReignRef, room: RoomId })

export const ProgressMessage = Schema.Union(
  SyncAnswer,
  SyncState,
  Held,
  Holds,
  Missing,
  Differs,
  Sleep,
  Blocked,
  Declined,
  Backend
)
export type ProgressMessage = typeof ProgressMessage.Type

/** The hash of a room's state after event `seq`, sent periodically. */
export const Digest = Schema.Struct({ seq: Seq, hash: Count })

/**
 * A room's next events. `after` is the reign of the preceding event, or null if that is the frame's own reign. A node
 * whose log has a different reign there must not apply them (log matching, Raft paper, 5.3). `shown` is the last event
 * that clients may see.
 */
export const LogEvents = Schema.Struct({
  room: RoomId,
  after: Schema.NullOr(ReignRef),
  events: Schema.Array(Event).pipe(Schema.maxItems(eventsPerFrameMax)),
  shown: Seq,
  digest: Schema.NullOr(Digest)
})
export type LogEvents = typeof LogEvents.Type

/** New events for one or more rooms. Each room appears at most once. */
export const Events = Schema.TaggedStruct("events", {
  reign: ReignRef,
  logs: Schema.Array(LogEvents).pipe(Schema.minItems(1), Schema.maxItems(roomsMax))
})

/** `Events` in bit-packed form (`core/data/codec/Logs`). `asks` requests an immediate acknowledgement. */
export const Packed = Schema.TaggedStruct("packed", { asks: Schema.Boolean, bits: bytesUpTo(bodyBytesMax) })

/** A room's state, which replaces all events up to its `seq` and whatever the node held before. */
export const Snapshot = Schema.TaggedStruct("snapshot", {
  reign: ReignRef,
  snapshot: RoomSnapshot,
  shown: Seq,
  why: Schema.Literal("join", "lag", "differs"),
  /** In reply to `differs`: the host's state after the first event at which the two diverged. */
  compared: optional(RoomSnapshot)
})

/** State records, which a follower with other rules gets instead of events (`core/room/StateRecords`). */
const Records = Schema.TaggedStruct("records", {
  reign: ReignRef,
  records: Schema.Array(
    Schema.Struct({ room: RoomId, shown: Seq, bytes: bytesUpTo(bodyBytesMax), sum: optional(Count) })
  )
    .pipe(Schema.minItems(1), Schema.maxItems(roomsMax))
})

/** Advances what clients may see without sending new events. Used with a quorum. */
export const Shown = Schema.TaggedStruct("shown", { reign: ReignRef, logs: Reached })

export const ReplicationMessage: Schema.Union<
  [typeof Events, typeof Packed, typeof Shown, typeof Snapshot, typeof Blocked, typeof Records]
> = Schema
  .Union(Events, Packed, Shown, Snapshot, Blocked, Records)
export type ReplicationMessage = typeof ReplicationMessage.Type
