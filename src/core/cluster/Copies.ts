/** A runner's copies of the shards for which it is the standby. It follows every step, so it can take over immediately. */
import type { Event } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { Lock } from "../../protocol/Registry.ts"
import type { LogEvents } from "../../protocol/Replication.ts"
import { Applier } from "../host/faults/Applier.ts"
import { matchesDigest } from "../room/Digests.ts"
import { hasMove } from "../room/Durability.ts"
import type * as Room from "../room/Room.ts"
import type { RecordReader } from "./RecordStream.ts"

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
  /** The plain ticks that led to each room's state. After a takeover, a gateway that lacks them needs no snapshot. */
  recent?: Map<RoomId, Array<Event>>
  /** Each room's last event that the journal may have to store before it is shown. Without an entry, any may. */
  lastMoves?: Map<RoomId, number>
  /** Missing in a former owner's copy, which the new owner replaces. */
  readonly records?: RecordReader
}

const remember = (copy: Copy, room: RoomId, events: ReadonlyArray<Event>): void => {
  copy.recent ??= new Map()
  const recent = copy.recent.get(room)
  if (recent === undefined) copy.recent.set(room, [...events])
  else if (recent.push(...events) > 2 * recentMin) recent.splice(0, recent.length - recentMin)
}

export class Copies {
  readonly byShard = new Map<number, Copy>()

  /** `accepts` decides whether the state in a record may follow `before`. */
  constructor(
    rules: Room.AnyRules,
    private readonly applier: Applier = new Applier(rules),
    private readonly accepts: (before: Room.RoomState, log: LogEvents, after: Room.RoomState) => boolean = () => true
  ) {}

  /** Stores a copy, unless a newer one has already arrived. */
  keep(shard: number, copy: Copy): void {
    const before = this.byShard.get(shard)
    if (before?.epoch !== copy.epoch || (before.step <= copy.step && before.turn <= copy.turn)) {
      this.byShard.set(shard, copy)
    }
  }

  /**
   * Follows a step, unless it comes after a gap, fails or produces a different state. The owner then gets no acknowledgement and
   * sends a new copy. With a `record`, no rules run.
   */
  follow(
    shard: number,
    epoch: number,
    step: number,
    log: LogEvents,
    record: Uint8Array | null = null
  ): "held" | "gap" | "differs" {
    const { digest, events, room } = log
    const copy = this.byShard.get(shard)
    if (copy?.epoch !== epoch || copy.step !== step - 1) return "gap"
    if (copy.omitted?.has(room) === true) {
      copy.step = step
      return "held"
    }
    const before = copy.rooms.get(room)
    if (before === undefined) return "gap"
    const state = record === null ? this.ticked(before, events) : copy.records?.read(room, record) ?? null
    if (state === null || (record !== null && !this.accepts(before, log, state))) return "gap"
    if (digest !== null && !matchesDigest(state, digest.hash)) return "differs"
    const lastMoves = copy.lastMoves ??= new Map()
    if (hasMove(before, events, state)) lastMoves.set(room, state.seq)
    else if (!lastMoves.has(room)) lastMoves.set(room, before.seq)
    copy.rooms.set(room, state)
    copy.step = step
    if (record === null) remember(copy, room, events)
    else copy.recent?.delete(room)
    return "held"
  }

  /** Drops the copies of shards for which this runner is not the standby and can no longer become it. */
  tidy(locks: ReadonlyArray<Lock | null>, self: number): void {
    for (const [shard, { turn }] of this.byShard) {
      const lock = locks[shard]
      if (lock == null || (lock.standby !== self && lock.turn > turn)) this.byShard.delete(shard)
    }
  }

  private ticked(before: Room.RoomState, events: ReadonlyArray<Event>): Room.RoomState | null {
    let state = before
    for (const event of events) {
      const next: ReturnType<Applier["apply"]> = this.applier.apply(state, event, state.reign)
      if (next === "failed") return null
      state = typeof next === "string" ? { ...state, seq: event.seq } : next
    }
    return state
  }
}
