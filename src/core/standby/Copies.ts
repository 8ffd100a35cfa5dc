/** The shards that a runner stands by for: folded step by step, so that it can go on from them at once. */
import type { RoomId } from "../../protocol/Ids.ts"
import type { Lock } from "../../protocol/Registry.ts"
import type { LogEvents } from "../../protocol/Replication.ts"
import { after } from "../journal/Recorded.ts"
import * as Room from "../Room.ts"

export interface Copy {
  readonly epoch: number
  /** The lock's turn at which it was made. */
  readonly turn: number
  step: number
  readonly rooms: Map<RoomId, Room.RoomState>
}

export class Copies {
  readonly byShard = new Map<number, Copy>()

  constructor(private readonly rules: Room.AnyRules) {}

  /** Unless it was overtaken on the way. */
  keep(shard: number, copy: Copy): void {
    const before = this.byShard.get(shard)
    if (before?.epoch !== copy.epoch || (before.step <= copy.step && before.turn <= copy.turn)) {
      this.byShard.set(shard, copy)
    }
  }

  /** Nothing is folded after a gap, or to another state than the owner's: the owner sends a copy when confirmations stay away. */
  follow(shard: number, epoch: number, step: number, { digest, events, room }: LogEvents): "held" | "gap" | "differs" {
    const copy = this.byShard.get(shard)
    let state = copy?.rooms.get(room)
    if (state === undefined || copy!.epoch !== epoch || copy!.step !== step - 1) return "gap"
    for (const event of events) state = after(this.rules, state, event)
    if (digest !== null && digest.hash !== Room.hash(state)) return "differs"
    copy!.rooms.set(room, state)
    copy!.step = step
    return "held"
  }

  /** Forgets the shards whose standby this runner neither is nor can become by what their owners have asked for. */
  tidy(locks: ReadonlyArray<Lock | null>, self: number): void {
    for (const [shard, { turn }] of this.byShard) {
      const lock = locks[shard]
      if (lock == null || (lock.standby !== self && lock.turn > turn)) this.byShard.delete(shard)
    }
  }
}
