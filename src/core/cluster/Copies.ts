/**
 * A runner's copies of the shards for which it is the standby. It applies every step, so it can take over immediately.
 */
import type { Event } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { Lock } from "../../protocol/Registry.ts"
import type { LogEvents } from "../../protocol/Replication.ts"
import type { ShardMessageOf } from "../../protocol/Shards.ts"
import { Applier } from "../host/faults/Applier.ts"
import { matchesDigest } from "../room/Digests.ts"
import { hasMove } from "../room/Durability.ts"
import type * as Room from "../room/Room.ts"
import { wear, wornMax } from "../room/Wear.ts"
import { RecordStream } from "./RecordStream.ts"

/** At least this many of a room's latest events are kept, if the copy is that old. */
const recentMin = 16

export interface Copy {
  readonly epoch: number
  /** The lock's turn when the copy was made. */
  readonly turn: number
  step: number
  readonly rooms: Map<RoomId, Room.RoomState>
  /** The rooms that were too large to send, or are invalid here. After a takeover, they come from the journal. */
  readonly omitted?: ReadonlySet<RoomId>
  /** The events that led to each room's state. After a takeover, a gateway that lacks them needs no snapshot. */
  recent?: Map<RoomId, Array<Event>>
  /** Each room's last event that the journal may have to store before it is shown. Without an entry, any may. */
  lastMoves?: Map<RoomId, number>
  records?: RecordStream<RoomId>
}

const remember = (copy: Copy, room: RoomId, events: ReadonlyArray<Event>): void => {
  copy.recent ??= new Map()
  const recent = copy.recent.get(room)
  if (recent === undefined) copy.recent.set(room, [...events])
  else if (recent.push(...events) > 2 * recentMin) recent.splice(0, recent.length - recentMin)
}

export class Copies {
  readonly byShard = new Map<number, Copy>()

  constructor(rules: Room.AnyRules, private readonly applier: Applier = new Applier(rules)) {}

  /** Stores a copy, unless a newer one has already arrived. */
  keep(shard: number, copy: Copy): void {
    const before = this.byShard.get(shard)
    if (before?.epoch !== copy.epoch || (before.step <= copy.step && before.turn <= copy.turn)) {
      this.byShard.set(shard, copy)
    }
  }

  /**
   * Applies a step, unless it follows a gap, fails or produces a different state. The owner then gets no acknowledgement and
   * sends a new copy.
   */
  follow(shard: number, epoch: number, step: number, { digest, events, room }: LogEvents): "held" | "gap" | "differs" {
    const copy = this.byShard.get(shard)
    if (copy?.omitted?.has(room) === true && copy.epoch === epoch && copy.step === step - 1) {
      copy.step = step
      return "held"
    }
    let state = copy?.rooms.get(room)
    if (state === undefined || copy!.epoch !== epoch || copy!.step !== step - 1) return "gap"
    for (const event of events) {
      const next: ReturnType<Applier["apply"]> = this.applier.apply(state, event, state.reign)
      if (next === "failed") return "gap"
      state = typeof next === "string" ? { ...state, seq: event.seq } : next
    }
    if (digest !== null && !matchesDigest(state, digest.hash)) return "differs"
    const before = copy!.rooms.get(room)!
    const lastMoves = copy!.lastMoves ??= new Map()
    if (hasMove(before, events, state)) lastMoves.set(room, state.seq)
    else if (!lastMoves.has(room)) lastMoves.set(room, before.seq)
    copy!.rooms.set(room, state)
    copy!.step = step
    remember(copy!, room, events)
    return "held"
  }

  /** Like `follow`, for a step that other rules have ordered. */
  adopt(shard: number, { epoch, room, step, ...record }: ShardMessageOf<"record">): void {
    const copy = this.byShard.get(shard)
    if (copy?.epoch !== epoch || copy.step !== step - 1) return
    if (copy.omitted?.has(room) !== true) {
      copy.records ??= new RecordStream()
      const state = copy.records.read(room, record)
      if (state?.room !== room || !copy.rooms.has(room) || wear(state) > wornMax) return
      copy.rooms.set(room, state)
      copy.recent?.delete(room)
      copy.lastMoves?.delete(room)
    }
    copy.step = step
  }

  /** Drops the copies of shards for which this runner is not the standby and can no longer become it. */
  tidy(locks: ReadonlyArray<Lock | null>, self: number): void {
    for (const [shard, { turn }] of this.byShard) {
      const lock = locks[shard]
      if (lock == null || (lock.standby !== self && lock.turn > turn)) this.byShard.delete(shard)
    }
  }
}
