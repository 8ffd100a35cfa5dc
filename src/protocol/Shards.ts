/** Between the runners and gateways of a cluster. Whatever a runner says comes after the registry that it went by. */
import { Schema } from "effect"
import { Head, roomsMax, RoomSnapshot } from "./Event.ts"
import { bodyBytesMax } from "./Frame.ts"
import { Introduction } from "./Handshake.ts"
import { Count, Epoch, RoomId } from "./Ids.ts"
import { bytesUpTo } from "./PlainData.ts"
import { Registry, Shard, shardCount, ShardGroup } from "./Registry.ts"
import { membersMax } from "./Reign.ts"
import { RoomSummary } from "./Session.ts"

const upTo = <A, I>(most: number, item: Schema.Schema<A, I>) => Schema.Array(item).pipe(Schema.maxItems(most))

/** Events of rooms as bits (`core/codec/Logs`), and for each room's the epoch that they come under. */
const logs = { bits: bytesUpTo(bodyBytesMax), epochs: upTo(roomsMax, Epoch) }

/** From runner to runner, four times a second. `echo`: the receiver's last `[by, atMs]`, which renews its lease. */
export const Pulse = Schema.TaggedStruct("pulse", {
  by: Count,
  atMs: Schema.Finite,
  echo: Schema.NullOr(Schema.Tuple(Count, Schema.Finite)),
  suspects: upTo(membersMax, Count),
  /** How many gateways it is linked with. */
  gateways: Count
})
export type Pulse = typeof Pulse.Type

export const ShardMessage = Schema.Union(
  // Owner to standby. A shard's changes are numbered as steps, anew in each epoch; `copy` stands for all up to its own.
  Schema.TaggedStruct("steps", { to: Count, ...logs, steps: upTo(roomsMax, Count) }),
  Schema.TaggedStruct("copy", {
    to: Count,
    shard: Shard,
    epoch: Epoch,
    turn: Count,
    step: Count,
    rooms: upTo(roomsMax, RoomSnapshot)
  }),
  // Standby to owner: `[shard, epoch, step, turn]`, with the turn of the copy that it began with.
  Schema.TaggedStruct("held", { by: Count, shards: upTo(shardCount, Schema.Tuple(Shard, Epoch, Count, Count)) }),
  // Gateway to runner.
  Schema.TaggedStruct("gateway", { group: ShardGroup }),
  Schema.TaggedStruct("watch", { room: RoomId, epoch: Epoch, head: Schema.NullOr(Head) }),
  Schema.TaggedStruct("unwatch", { room: RoomId }),
  // Runner to gateway: only what screens may see.
  Schema.TaggedStruct("events", logs),
  Schema.TaggedStruct("room", { epoch: Epoch, state: RoomSnapshot }),
  Schema.TaggedStruct("absent", { room: RoomId }),
  Schema.TaggedStruct("lobby", {
    rooms: upTo(roomsMax, RoomSummary),
    gateways: upTo(membersMax, Introduction.pick("peerId", "name", "address", "clientPort", "page"))
  }),
  // Every runner tells it to everybody: so its `body` is read only where it is news.
  Schema.TaggedStruct("registry", { ...Registry.pick("foundedMs", "version").fields, body: bytesUpTo(bodyBytesMax) }),
  Pulse
)
export type ShardMessage = typeof ShardMessage.Type
export type ShardMessageOf<T extends ShardMessage["_tag"]> = Extract<ShardMessage, { readonly _tag: T }>

export const Callee = Schema.Literal("entity", "storage", "trace")

/** A question and its one answer; null where there is none to give. The callee has its own schemas for the bodies. */
export const CallMessage = Schema.Union(
  Schema.TaggedStruct("call", { id: Count, callee: Callee, body: bytesUpTo(bodyBytesMax) }),
  Schema.TaggedStruct("answer", { id: Count, body: Schema.NullOr(bytesUpTo(bodyBytesMax)) })
)
