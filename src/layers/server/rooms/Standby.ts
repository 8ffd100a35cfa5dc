/** A runner as the standby of other runners' shards: it follows their steps and acknowledges them. Synchronous. */
import { Copies } from "../../../core/cluster/Copies.ts"
import { LogBatch } from "../../../core/cluster/LogBatch.ts"
import { areOrderedBy, RecordReader } from "../../../core/cluster/RecordStream.ts"
import type { ShardLocks } from "../../../core/cluster/ShardLocks.ts"
import { Unreadable } from "../../../core/data/codec/Bits.ts"
import { logsCodec } from "../../../core/data/codec/Logs.ts"
import { mayRun } from "../../../core/host/RulesId.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { wear, wornMax } from "../../../core/room/Wear.ts"
import { load } from "../../../games/Load.ts"
import type { Epoch, PeerId, RoomId } from "../../../protocol/Ids.ts"
import type { ShardMessageOf } from "../../../protocol/Shards.ts"
import { shardOf } from "../placement/Ring.ts"
import type { RunnerContext } from "../RunnerContext.ts"

export class Standby {
  readonly copies: Copies
  /** The steps that have arrived but are not applied yet. */
  readonly batch: LogBatch
  private readonly unconfirmed = new Set<number>()

  constructor(private readonly context: RunnerContext, private readonly locks: ShardLocks) {
    const { game, group, rules, ruleRunner: { applier, recorder } } = context
    const stateOf = (room: RoomId): RoomState | undefined =>
      this.copies.byShard.get(shardOf(group, room))?.rooms.get(room)
    this.copies = new Copies(game, applier, (before, { events }, after) => {
      if (!this.isSound(after, before)) return false
      if (mayRun(rules, after)) recorder.logged(before, events, after)
      return true
    })
    this.batch = new LogBatch((logs) => applier.prepare(logs, stateOf), (logs) => areOrderedBy(rules, logs, stateOf))
  }

  copy(from: PeerId, { epoch, omitted = [], rooms, shard, step, to, turn }: ShardMessageOf<"copy">): void {
    const { group, refused, reject } = this.context
    if (to !== this.locks.self || !this.follows(from, shard, epoch)) return
    if (rooms.some(({ room }) => shardOf(group, room) !== shard)) return reject(from, "a room of another shard")
    const records = new RecordReader()
    const copy = { epoch, turn, step, records, rooms: new Map<RoomId, RoomState>(), omitted: new Set(omitted) }
    for (const state of rooms) {
      if (this.isSound(state)) copy.rooms.set(state.room, records.whole(state))
      else {
        copy.omitted.add(state.room)
        refused(state)
      }
    }
    if (rooms.length > 0) this.context.membership.isUsed = true
    this.copies.keep(shard, copy)
    this.unconfirmed.add(shard)
  }

  steps(from: PeerId, { bits, epochs, records, steps, to }: ShardMessageOf<"steps">): void {
    const { game, group, measure, reject } = this.context
    if (to !== this.locks.self) return
    const read = logsCodec(game.Input).unpack(bits)
    if (read instanceof Unreadable) return reject(from, "undecodable events")
    if (records.length !== read.logs.length) return reject(from, "steps without their records")
    this.batch.add(read.logs, () => {
      for (const [at, log] of read.logs.entries()) {
        const shard = shardOf(group, log.room)
        if (!this.follows(from, shard, epochs[at]!)) continue
        this.context.membership.isUsed = true
        if (this.copies.follow(shard, epochs[at]!, steps[at]!, log, records[at]) === "differs") measure("desyncs", 1)
        this.unconfirmed.add(shard)
      }
    }, read.logs.filter((_, at) => records[at] === null))
  }

  /**
   * Acknowledges only while holding a lease: the owner and this runner may both have been removed from the registry
   * without knowing.
   */
  confirm(): void {
    const { copies, context: { membership, nowMs, post, rules: { fingerprint } }, unconfirmed } = this
    if (unconfirmed.size === 0 || !membership.hasLease(nowMs())) return
    const byOwner = new Map<number, Array<readonly [number, Epoch, number, number]>>()
    for (const shard of unconfirmed) {
      const lock = this.locks.all[shard]
      const copy = copies.byShard.get(shard)
      if (lock == null || copy?.epoch !== lock.epoch) continue
      byOwner.getOrInsert(lock.owner, []).push([shard, lock.epoch, copy.step, copy.turn])
    }
    unconfirmed.clear()
    for (const [owner, shards] of byOwner) {
      post.send(this.locks.peerOf(owner), {
        _tag: "held",
        by: this.locks.self,
        shards,
        ...(fingerprint && { fingerprint })
      })
    }
  }

  /** A state of other rules is checked when this runner takes its room over. */
  private isSound(state: RoomState, before?: RoomState): boolean {
    const { game, rules } = this.context
    return (!mayRun(rules, state) || load(game, state, before)._tag === "ready") && wear(state) <= wornMax
  }

  /** The fence: only the shard's current owner, in the current epoch, is followed. */
  private follows(from: PeerId, shard: number, epoch: Epoch): boolean {
    const lock = this.locks.all[shard]
    return lock != null && lock.epoch === epoch && this.locks.peerOf(lock.owner) === from
  }
}
