/**
 * The shards for which the registry makes this runner owner or standby. Synchronous; `flush` sends the resulting
 * messages.
 *
 * Takeover and handover work the same way. Suppose that A owns a shard, B is its standby, and the registry makes B the
 * owner. As soon as B learns this, it stops acknowledging A's events and continues from its own copy. Clients have only
 * seen events that B acknowledged.
 */
import { Effect } from "effect"
import { OwnedShard } from "../../../core/cluster/OwnedShard.ts"
import { memberOf } from "../../../core/cluster/Registry.ts"
import { ShardLocks } from "../../../core/cluster/ShardLocks.ts"
import { Uptime } from "../../../core/cluster/Uptime.ts"
import type { Proposal, Verdict } from "../../../core/host/faults/Trial.ts"
import { suspendedIn } from "../../../core/host/sequencer/Lifecycle.ts"
import { TickSchedule } from "../../../core/host/sequencer/TickSchedule.ts"
import { ChangedRooms } from "../../../core/replication/ChangedRooms.ts"
import type { Draft, RoomState } from "../../../core/room/Room.ts"
import { isWornOut } from "../../../core/room/Wear.ts"
import type { Epoch, PeerId, RoomId } from "../../../protocol/Ids.ts"
import type { InputMessage } from "../../../protocol/Input.ts"
import type { Lock, Registry } from "../../../protocol/Registry.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import type { Envelope } from "../../../services/MessageQueues.ts"
import * as RulesChange from "../deploys/RulesChange.ts"
import { shardOf } from "../placement/Ring.ts"
import type { RunnerContext } from "../RunnerContext.ts"
import { HostedRoom } from "./HostedRoom.ts"
import { Replication } from "./Replication.ts"
import { Standby } from "./Standby.ts"

/** Lets one fiber at a time decide about a stored room, so that none acts on rows that another has since replaced. */
class RoomLocks {
  private readonly locks = new Map<RoomId, { readonly turn: Effect.Semaphore; users: number }>()

  hold<A, E>(room: RoomId, effect: Effect.Effect<A, E>): Effect.Effect<A, E> {
    return Effect.acquireUseRelease(
      Effect.sync(() => {
        const lock = this.locks.getOrInsertComputed(room, () => ({ turn: Effect.unsafeMakeSemaphore(1), users: 0 }))
        lock.users++
        return lock
      }),
      ({ turn }) => turn.withPermits(1)(effect),
      (lock) => Effect.sync(() => --lock.users === 0 && this.locks.delete(room))
    )
  }
}

export class Shards {
  readonly owned = new Map<number, OwnedShard>()
  readonly rooms = new Map<RoomId, HostedRoom>()
  /** The rooms that came with a shard but that these rules cannot host, until they are in the journal. */
  readonly unstored = new Map<RoomId, { readonly shard: OwnedShard; readonly state: RoomState }>()
  /** Marks a room when clients may see more of it, and when it leaves. */
  readonly shownRooms = new ChangedRooms()
  readonly standby: Standby
  readonly replication: Replication
  readonly roomLocks = new RoomLocks()
  /** Called after each flush, when a room may have been shown, stored or lost. */
  readonly observers = new Set<() => void>()
  readonly uptime = new Uptime()
  /** Whether every move is stored before it is acknowledged. */
  storesMoves = false
  /** Whether moves wait for a storage that is failing. */
  isStorageDown: () => boolean = () => false
  /** Once set, no more events are ordered. */
  isStopped = false
  /** Called with each state that clients have seen but the journal lacks, when the others have removed this runner. */
  onDeposed: (shown: RoomState) => void = () => {}
  private readonly locks: ShardLocks
  private readonly schedule: TickSchedule
  /** For each shard, the latest epoch that began without a copy. Rooms from before it have come from the journal. */
  private readonly coldStarts = new Map<number, Epoch>()
  private readonly ownedSinceMs = new WeakMap<OwnedShard, number>()

  constructor(private readonly context: RunnerContext) {
    this.locks = new ShardLocks(context.group)
    this.standby = new Standby(context, this.locks)
    this.replication = new Replication(context, this.locks, this.owned, this.rooms, this.shownRooms)
    this.schedule = new TickSchedule(1_000 / context.game.tickRate)
  }

  learn(registry: Registry): void {
    const { context: { membership }, locks, owned, standby: { copies } } = this
    locks.learn(registry, membership.me?.number ?? 0)
    for (const [shard, lock] of locks.all.entries()) {
      if (lock?.cause === "start") this.coldStarts.set(shard, lock.epoch)
      const held = owned.get(shard)
      if (held !== undefined && held.lock.epoch === lock?.epoch) {
        held.locked(lock, (number) => memberOf(registry, number) !== undefined)
        this.touch(held)
        continue
      }
      if (held !== undefined) this.stepDown(held)
      if (lock?.owner === locks.self) this.takeOver(shard, lock)
    }
    if (locks.self === 0) copies.byShard.clear()
    copies.tidy(locks.all, locks.self)
    this.replication.retryEarlyWatches()
  }

  /** Whether the shard may order events now, for this room if one is given. */
  mayOrder(shard: OwnedShard, nowMs: number, room?: RoomId): boolean {
    return !this.isStopped && !shard.isHeldUp(nowMs, room) && this.context.membership.hasLease(nowMs)
  }

  /** Whether players can play here now. */
  isUp(): boolean {
    const { membership, nowMs, wallMs } = this.context
    const isUp = membership.hasLease(nowMs()) && !this.isStorageDown()
    if (this.uptime.look(isUp, Math.round(wallMs()))) this.schedule.wakeAll()
    return isUp
  }

  ownedAtMs(shard: OwnedShard): number {
    return this.ownedSinceMs.get(shard)!
  }

  /** Starts hosting a room from `state`. Only plain ticks follow the event `lastMove`. */
  host(shard: OwnedShard, state: RoomState, first: ReadonlyArray<Draft>, lastMove: number = state.seq): HostedRoom {
    const room = new HostedRoom(this.context, shard, this.reignOf(shard), state, lastMove, this.schedule, this)
    this.rooms.set(state.room, room)
    this.schedule.wake(state.room)
    this.context.post.activity.stir()
    this.context.membership.isUsed = true
    this.order(room, isWornOut(state) ? [...first, { _tag: "ended", why: "numbers" }] : first)
    return room
  }

  /** Hosts a room from the journal. One that was unloaded in this same epoch continues without a host change. */
  resume(shard: OwnedShard, state: RoomState, cause: "woken" | "migrated" = "woken"): HostedRoom {
    const reign = this.reignOf(shard)
    const first = state.reign.epoch === reign.epoch ? [] : [this.context.reigned(state, reign, "start")]
    const room = this.host(shard, state, first, 0)
    if (state.seats.length > 0) room.restoredAtSeq = state.seq
    const timed = room.catchUp()
    if (timed.length > 0) this.order(room, timed)
    this.context.measure("placements", 1, cause)
    return room
  }

  /** The current owner of a room's shard, which may be this runner. */
  reignOver(room: RoomId): ReignRef | null {
    const lock = this.locks.all[shardOf(this.context.group, room)]
    return lock == null ? null : this.reignOf({ lock })
  }

  order(room: HostedRoom, drafts: ReadonlyArray<Draft>): Verdict {
    this.touch(room.shard)
    return room.order(drafts)
  }

  reignOf({ lock }: Pick<OwnedShard, "lock">): ReignRef {
    return { epoch: lock.epoch, host: this.locks.peerOf(lock.owner) }
  }

  /** The rooms that do not rest. They include all that have something to store, show, deliver or retry. */
  awake(): ReadonlyArray<HostedRoom> {
    return Array.from(this.schedule.awake, (room) => this.rooms.get(room)!)
  }

  get suspended(): number {
    return suspendedIn(this.awake().map(({ state }) => state))
  }

  /** The runner's periodic tick. */
  tickAll(): void {
    const { isThere, ruleRunner, wallMs } = this.context
    if (this.context.game.has.timers) this.isUp()
    this.schedule.begin(wallMs(), (gateway) => !isThere(gateway))
    const rooms = this.awake()
    ruleRunner.survey(() => rooms.map(({ state }) => state))
    this.tick(rooms)
    for (const room of rooms) if (this.rooms.has(room.id)) room.rest()
  }

  tick(rooms: Iterable<HostedRoom>): void {
    const nowMs = this.context.nowMs()
    const proposals: Array<Proposal> = []
    for (const room of rooms) {
      const { audience, journal, shard, state } = room
      if (!room.rests(nowMs)) {
        const proposal = this.mayOrder(shard, nowMs, state.room) ? room.tick(nowMs) : null
        if (proposal !== null) proposals.push(proposal)
      } else if (journal.close(state) && audience.shown === state) {
        this.remove(state.room)
        shard.drop(state.room)
        this.context.unloaded(state)
      }
    }
    this.orderAll(proposals, nowMs)
    for (const shard of this.owned.values()) if (shard.isWaiting) this.touch(shard)
  }

  /** Marks a shard for the next flush, after a change to its followers or its journal. */
  touch(shard: OwnedShard): void {
    this.replication.changed.add(shard)
  }

  /** Handles the requests that have arrived together. The moves of different rooms run under one time limit. */
  handleRequests(all: ReadonlyArray<Envelope<"input">>): void {
    const nowMs = this.context.nowMs()
    const moves = new Map<RoomId, Proposal>()
    const orderMoves = (): void => {
      this.orderAll([...moves.values()], nowMs)
      for (const room of moves.keys()) this.touch(this.rooms.get(room)!.shard)
      moves.clear()
    }
    for (const { from, message } of all) {
      if (moves.has(message.room)) orderMoves()
      if (message._tag !== "actions") {
        this.handleRequest(from, message)
        continue
      }
      const room = this.addressee(message)
      const proposal = room !== null && this.mayOrder(room.shard, nowMs, room.id) ? room.propose(from, message) : null
      if (proposal !== null) moves.set(message.room, proposal)
    }
    orderMoves()
  }

  handleRequest(from: PeerId, message: InputMessage): void {
    const { reign, room } = message
    const hosted = this.addressee(message)
    if (hosted === null) return
    if (message._tag === "inputs") return void hosted.handleRequest(from, message)
    if (!this.mayOrder(hosted.shard, this.context.nowMs(), room)) return
    const refusal = hosted.handleRequest(from, message)
    this.touch(hosted.shard)
    if (refusal && "tokenHash" in message) {
      this.context.post.sendInput(from, { _tag: "seat-refused", reign, room, tokenHash: message.tokenHash, ...refusal })
    }
  }

  flush(): void {
    this.standby.confirm()
    this.replication.flush()
    for (const observer of this.observers) observer()
  }

  private addressee({ reign, room }: InputMessage): HostedRoom | null {
    const hosted = this.rooms.get(room)
    return hosted?.reign.epoch !== reign.epoch || hosted.state.ended ? null : hosted
  }

  private orderAll(proposals: ReadonlyArray<Proposal>, nowMs: number): void {
    for (const verdict of this.context.ruleRunner.judge(proposals)) {
      this.rooms.get(verdict.proposal.room)!.append(verdict, nowMs)
    }
  }

  private remove(room: RoomId): void {
    this.rooms.delete(room)
    this.schedule.remove(room)
    this.shownRooms.mark(room)
  }

  private stepDown(held: OwnedShard): void {
    const { lock: { epoch, turn }, rooms, shard, step } = held
    this.owned.delete(shard)
    this.replication.changed.delete(held)
    for (const [room, one] of this.unstored) if (one.shard === held) this.unstored.delete(room)
    for (const room of rooms.keys()) {
      const hosted = this.rooms.get(room)
      const shown = hosted?.audience.shown
      if (this.locks.self === 0 && shown != null && shown.seq > hosted!.journal.kept) this.onDeposed(shown)
      this.remove(room)
    }
    this.standby.copies.keep(shard, { epoch, turn, step, rooms })
  }

  private takeOver(number: number, lock: Lock): void {
    const { cause } = lock
    const states = cause === "start" ? [] : [...this.standby.copies.byShard.get(number)!.rooms.values()]
    const shard = new OwnedShard(number, lock, new Map())
    this.owned.set(number, shard)
    this.ownedSinceMs.set(shard, Math.round(this.context.wallMs()))
    // Tick immediately: the old owner's last tick and this runner's next one may each be a whole period away.
    this.tick(states.flatMap((state) => {
      const room = this.inherit(shard, state)
      if (room === null) return []
      const restored = state.lineage.findIndex(({ reign }) => reign.epoch >= (this.coldStarts.get(number) ?? Infinity))
      if (restored > 0) room.restoredAtSeq = state.lineage[restored]!.seq
      return room
    }))
    if (states.length > 0) this.context.measure("takeovers", states.length, cause)
  }

  /** Continues a room from this runner's copy. Other rules cannot continue a sealed room, so they only store it. */
  private inherit(shard: OwnedShard, state: RoomState): HostedRoom | null {
    const { context } = this
    const { cause } = shard.lock
    const reign = this.reignOf(shard)
    const change = RulesChange.decide(context, state)
    if (change === null) {
      const { lastMoves, recent } = this.standby.copies.byShard.get(shard.shard)!
      const room = this.host(shard, state, [context.reigned(state, reign, cause)], lastMoves?.get(state.room))
      room.audience.recall(recent?.get(state.room) ?? [])
      return room
    }
    const entry = state.sealed === undefined ? RulesChange.entryOf(context, change, reign, cause) : state
    if (change._tag === "updated" && entry !== state) {
      context.post.run(RulesChange.log(context, change))
      return this.host(shard, entry, [])
    }
    this.unstored.set(state.room, { shard, state: entry })
    return null
  }
}
