/**
 * The shards for which the registry makes this runner owner or standby. Synchronous; `flush` sends the resulting
 * messages.
 *
 * Takeover and handover work the same way. Suppose that A owns a shard, B is its standby, and the registry makes B the
 * owner. As soon as B learns this, it stops acknowledging A's events and continues from its own copy. Clients have only
 * seen events that B acknowledged.
 */
import { Unreadable } from "../../core/codec/Bits.ts"
import { logsCodec } from "../../core/codec/Logs.ts"
import type { Proposal, Verdict } from "../../core/faults/Trial.ts"
import type { Draft, RoomState } from "../../core/Room.ts"
import { Copies } from "../../core/standby/Copies.ts"
import { oversized } from "../../core/standby/CopySize.ts"
import type { Membership } from "../../core/standby/Membership.ts"
import { MoveTiming } from "../../core/standby/MoveTiming.ts"
import { OwnedShard } from "../../core/standby/OwnedShard.ts"
import { areOrderedBy } from "../../core/standby/RecordStream.ts"
import { empty, locksOf, memberOf } from "../../core/standby/Registry.ts"
import { mayRun } from "../../core/updates/RulesId.ts"
import { isWornOut, wear, wornMax } from "../../core/Wear.ts"
import { roomsMax } from "../../protocol/Event.ts"
import type { Epoch, PeerId, RoomId } from "../../protocol/Ids.ts"
import type { InputMessage } from "../../protocol/Input.ts"
import type { Lock, Registry } from "../../protocol/Registry.ts"
import type { ReignRef } from "../../protocol/Reign.ts"
import type { ShardMessageOf } from "../../protocol/Shards.ts"
import type { Measure } from "../cluster/ClusterMetrics.ts"
import type { Post } from "../cluster/Post.ts"
import { shardOf } from "../cluster/Ring.ts"
import { Bundles } from "./Bundles.ts"
import { HostedRoom } from "./HostedRoom.ts"
import { RoomLocks } from "./RoomLocks.ts"
import * as RulesChange from "./RulesChange.ts"

/** The most watch requests that wait for a newer registry. Gateways repeat those that are dropped. */
const earlyMax = 4 * roomsMax

export interface RunnerContext extends RulesChange.RulesContext {
  readonly group: string
  /** A newer version whose rooms this runner takes back. */
  readonly undoVersion: number | undefined
  readonly post: Post
  readonly membership: Membership
  /** The linked gateways that run this game version. */
  readonly gateways: Set<PeerId>
  readonly measure: Measure
  readonly isValid: (state: RoomState) => boolean
  /** Whether an event must be in the journal before clients see it. */
  readonly waitsForJournal: boolean
  /** Called with each state when it becomes visible to clients, and the time since it was ordered. */
  readonly released: (state: RoomState, ageMs: number) => void
  /** Called with a room's last state when it leaves memory. */
  readonly unloaded: (state: RoomState) => void
  readonly reject: (peer: PeerId, detail: string) => void
  /** Logs why a snapshot is invalid. */
  readonly refused: (state: RoomState) => void
}

export class Shards {
  readonly owned = new Map<number, OwnedShard>()
  readonly rooms = new Map<RoomId, HostedRoom>()
  /** The rooms that came with a shard but that these rules cannot host, until they are in the journal. */
  readonly unstored = new Map<RoomId, { readonly shard: OwnedShard; readonly state: RoomState }>()
  readonly moveTiming: MoveTiming
  readonly roomLocks = new RoomLocks()
  /** Called after each flush, when a room may have been shown, stored or lost. */
  readonly observers = new Set<() => void>()
  /** Once set, no more events are ordered. */
  isStopped = false
  /** Called with each state that clients have seen but the journal lacks, when the others have removed this runner. */
  onDeposed: (shown: RoomState) => void = () => {}
  private registry = empty
  /** This runner's number in the registry, or 0 while it is not a member. */
  private self = 0
  private readonly copies: Copies
  /** Shards and rooms that may have something to send. */
  private readonly changed = new Set<OwnedShard>()
  private readonly shown = new Set<HostedRoom>()
  private readonly unconfirmed = new Set<number>()
  /** Each gateway's latest request to watch a room in an epoch that this runner's registry has not reached. */
  private readonly early = new Map<string, readonly [PeerId, ShardMessageOf<"watch">]>()
  /** For each shard, the latest epoch that began without a copy. Rooms from before it have come from the journal. */
  private readonly coldStarts = new Map<number, Epoch>()
  /** The standbys and gateways whose code differs from this runner's. */
  private readonly withOtherRules = new Set<PeerId>()
  private readonly toStandbys: Bundles<number>
  private readonly toGateways: Bundles<PeerId>

  constructor(private readonly context: RunnerContext) {
    const { config: { digestEvery }, game, post } = context
    this.copies = new Copies(game, context.supervisor.applier)
    this.moveTiming = new MoveTiming(1_000 / game.tickRate)
    this.toStandbys = new Bundles(
      logsCodec(game.Input),
      digestEvery,
      (to, bits, { epochs, steps }) => post.send(this.peerOf(to), { _tag: "steps", to, bits, epochs, steps })
    )
    this.toGateways = new Bundles(
      logsCodec(game.Input),
      digestEvery,
      (to, bits, { epochs }) => post.send(to, { _tag: "events", bits, epochs })
    )
  }

  learn(registry: Registry): void {
    const { copies, context: { group, membership }, owned } = this
    const locks = locksOf(this.registry = registry, group)
    this.self = membership.me?.number ?? 0
    for (const [shard, lock] of locks.entries()) {
      if (lock?.cause === "start") this.coldStarts.set(shard, lock.epoch)
      const held = owned.get(shard)
      if (held !== undefined && held.lock.epoch === lock?.epoch) {
        held.locked(lock, (number) => memberOf(registry, number) !== undefined)
        this.changed.add(held)
        continue
      }
      if (held !== undefined) this.stepDown(held)
      if (lock?.owner === this.self) this.takeOver(shard, lock)
    }
    if (this.self === 0) copies.byShard.clear()
    copies.tidy(locks, this.self)
    const early = [...this.early.values()]
    this.early.clear()
    for (const [from, message] of early) this.watch(from, message)
  }

  /** Whether the shard may order events now. */
  mayOrder(shard: OwnedShard, nowMs: number): boolean {
    return !this.isStopped && !shard.isHeldUp(nowMs) && this.context.membership.hasLease(nowMs)
  }

  /** Starts hosting a room from `state`. */
  host(shard: OwnedShard, state: RoomState, first: ReadonlyArray<Draft>): HostedRoom {
    const room = new HostedRoom(this.context, shard, this.reignOf(shard), state)
    this.rooms.set(state.room, room)
    this.context.post.activity.stir()
    this.context.membership.isUsed = true
    this.order(room, isWornOut(state) ? [...first, { _tag: "ended", why: "numbers" }] : first)
    return room
  }

  /** Hosts a room from the journal. One that was unloaded in this same epoch continues without a host change. */
  resume(shard: OwnedShard, state: RoomState, cause: "woken" | "migrated" = "woken"): HostedRoom {
    const reign = this.reignOf(shard)
    const first = state.reign.epoch === reign.epoch ? [] : [this.context.reigned(state, reign, "start")]
    const room = this.host(shard, state, first)
    room.storedUpTo = state.seq
    if (state.seats.length > 0) room.restoredAtSeq = state.seq
    const timed = room.catchUp()
    if (timed.length > 0) this.order(room, timed)
    this.context.measure("placements", 1, cause)
    return room
  }

  /** The current owner of a room's shard, which may be this runner. */
  reignOver(room: RoomId): ReignRef | null {
    const lock = locksOf(this.registry, this.context.group)[shardOf(this.context.group, room)]
    return lock == null ? null : this.reignOf({ lock })
  }

  order(room: HostedRoom, drafts: ReadonlyArray<Draft>): Verdict {
    this.changed.add(room.shard)
    return room.order(drafts)
  }

  reignOf({ lock }: Pick<OwnedShard, "lock">): ReignRef {
    return { epoch: lock.epoch, host: this.peerOf(lock.owner) }
  }

  tick(rooms: Iterable<HostedRoom> = this.rooms.values()): void {
    const nowMs = this.context.nowMs()
    const { supervisor } = this.context
    const proposals: Array<Proposal> = []
    supervisor.survey(() => this.states())
    for (const room of rooms) {
      const { audience, journal, shard, state } = room
      this.changed.add(shard)
      if (!room.rests(nowMs)) {
        const proposal = this.mayOrder(shard, nowMs) ? room.tick(nowMs) : null
        if (proposal !== null) proposals.push(proposal)
      } else if (journal.close(state) && audience.shown === state) {
        this.rooms.delete(state.room)
        shard.drop(state.room)
        this.context.unloaded(state)
      }
    }
    for (const verdict of supervisor.judge(proposals)) this.rooms.get(verdict.proposal.room)!.append(verdict, nowMs)
  }

  states(): ReadonlyArray<RoomState> {
    return Array.from(this.rooms.values(), ({ state }) => state)
  }

  /** Marks a shard for the next flush, after a change to its followers or its journal. */
  touch(shard: OwnedShard): void {
    this.changed.add(shard)
  }

  /** Call when the link to a peer was replaced: messages in flight may have been lost. */
  relinked(peer: PeerId): void {
    const number = this.registry.members.find(({ peerId }) => peerId === peer)?.number ?? 0
    for (const shard of this.owned.values()) shard.copyAgain(number)
  }

  unlinked(peer: PeerId): void {
    this.withOtherRules.delete(peer)
    for (const { audience, records } of this.rooms.values()) {
      audience.watchers.delete(peer)
      records.forget(peer)
    }
  }

  // ---------------------------------------------------------------- gateways

  watch(from: PeerId, message: ShardMessageOf<"watch">): void {
    const { epoch, head, room } = message
    if (epoch > this.registry.version) {
      if (this.early.size < earlyMax) this.early.set(`${from} ${room}`, [from, message])
      return
    }
    const hosted = this.rooms.get(room)
    if (hosted === undefined || (hosted.state.ended && head === null)) {
      return this.context.post.send(from, { _tag: "absent", room })
    }
    if (hosted.reign.epoch !== epoch) return
    // A gateway of 0.4.0 would show the room to accounts that it does not admit.
    if (hosted.state.backend !== undefined && this.context.supervisor.olderPeers.has(from)) return
    this.noteRules(from, message.fingerprint)
    if (head === null) hosted.records.forget(from)
    hosted.audience.watchers.set(from, head)
    if (head !== null) hosted.wasShown(head)
    this.changed.add(hosted.shard)
    this.shown.add(hosted)
  }

  handleRequest(from: PeerId, message: InputMessage): void {
    const { reign, room } = message
    const hosted = this.rooms.get(room)
    if (hosted?.reign.epoch !== reign.epoch || hosted.state.ended) return
    if (message._tag === "inputs") return void hosted.handleRequest(from, message)
    if (!this.mayOrder(hosted.shard, this.context.nowMs())) return
    const refusal = hosted.handleRequest(from, message)
    this.changed.add(hosted.shard)
    if (refusal && "tokenHash" in message) {
      this.context.post.sendInput(from, { _tag: "seat-refused", reign, room, tokenHash: message.tokenHash, ...refusal })
    }
  }

  // ---------------------------------------------------------------- other runners

  copy(from: PeerId, { epoch, omitted = [], rooms, shard, step, to, turn }: ShardMessageOf<"copy">): void {
    const { group, isValid, refused, reject, rules } = this.context
    if (to !== this.self || !this.follows(from, shard, epoch)) return
    if (rooms.some(({ room }) => shardOf(group, room) !== shard)) return reject(from, "a room of another shard")
    const copy = { epoch, turn, step, rooms: new Map<RoomId, RoomState>(), omitted: new Set(omitted) }
    for (const state of rooms) {
      if ((!mayRun(rules, state) || isValid(state)) && wear(state) <= wornMax) copy.rooms.set(state.room, state)
      else {
        copy.omitted.add(state.room)
        refused(state)
      }
    }
    if (rooms.length > 0) this.context.membership.isUsed = true
    this.copies.keep(shard, copy)
    this.unconfirmed.add(shard)
  }

  steps(from: PeerId, { bits, epochs, steps, to }: ShardMessageOf<"steps">): void {
    const { game, group, measure, reject, rules } = this.context
    if (to !== this.self) return
    const read = logsCodec(game.Input).unpack(bits)
    if (read instanceof Unreadable) return reject(from, "undecodable events")
    const stateOf = (room: RoomId) => this.copies.byShard.get(shardOf(group, room))?.rooms.get(room)
    if (!areOrderedBy(rules, read.logs, stateOf)) return
    this.context.supervisor.applier.prepare(read.logs, stateOf)
    for (const [at, log] of read.logs.entries()) {
      const shard = shardOf(group, log.room)
      if (!this.follows(from, shard, epochs[at]!)) continue
      this.context.membership.isUsed = true
      if (this.copies.follow(shard, epochs[at]!, steps[at]!, log) === "differs") measure("desyncs", 1)
      this.unconfirmed.add(shard)
    }
  }

  record(from: PeerId, message: ShardMessageOf<"record">): void {
    const shard = shardOf(this.context.group, message.room)
    if (message.to !== this.self || !this.follows(from, shard, message.epoch)) return
    this.copies.adopt(shard, message)
    this.unconfirmed.add(shard)
  }

  held(from: PeerId, { by, fingerprint, shards }: ShardMessageOf<"held">): void {
    if (memberOf(this.registry, by)?.peerId !== from) return
    if (this.noteRules(from, fingerprint)) this.relinked(from)
    const [nowMs, { waitsForJournal }] = [this.context.nowMs(), this.context]
    for (const [number, epoch, step, turn] of shards) {
      const shard = this.owned.get(number)
      if (shard?.lock.epoch !== epoch) continue
      if (!waitsForJournal) this.moveTiming.acknowledged(shard.lagMs(nowMs), nowMs)
      shard.confirm(by, step, turn, nowMs)
      this.changed.add(shard)
    }
  }

  flush(): void {
    const { changed, context: { nowMs, post }, shown, toGateways, toStandbys } = this
    if (changed.size + shown.size + this.unconfirmed.size === 0) return
    const now = nowMs()
    this.confirm(now)
    for (const shard of changed) this.replicate(shard, now)
    changed.clear()
    toStandbys.flush()
    for (const { audience, records, reign: { epoch } } of shown) {
      audience.send((to, state, events) =>
        this.withOtherRules.has(to)
          ? post.send(to, { _tag: "record", to: 0, room: state.room, epoch, step: 0, ...records.write(to, state) })
          : events === null
          ? post.send(to, { _tag: "room", epoch, state })
          : toGateways.add(to, epoch, events, state)
      )
    }
    shown.clear()
    toGateways.flush()
    for (const observer of this.observers) observer()
  }

  /** Returns whether the peer has just turned out to have other rules, and so has ignored the events that it was sent. */
  private noteRules(peer: PeerId, fingerprint: string | undefined): boolean {
    const isKnown = this.withOtherRules.delete(peer)
    if (fingerprint === undefined || (this.context.rules.fingerprint ?? fingerprint) === fingerprint) return false
    this.withOtherRules.add(peer)
    return !isKnown
  }

  private peerOf(number: number): PeerId {
    return memberOf(this.registry, number)!.peerId
  }

  /** The fence: only the shard's current owner, in the current epoch, is followed. */
  private follows(from: PeerId, shard: number, epoch: Epoch): boolean {
    const lock = locksOf(this.registry, this.context.group)[shard]
    return lock != null && lock.epoch === epoch && this.peerOf(lock.owner) === from
  }

  private stepDown(held: OwnedShard): void {
    const { lock: { epoch, turn }, rooms, shard, step } = held
    this.owned.delete(shard)
    this.changed.delete(held)
    for (const [room, one] of this.unstored) if (one.shard === held) this.unstored.delete(room)
    for (const room of rooms.keys()) {
      const hosted = this.rooms.get(room)
      const shown = hosted?.audience.shown
      if (this.self === 0 && shown != null && shown.seq > hosted!.journal.kept) this.onDeposed(shown)
      this.rooms.delete(room)
    }
    this.copies.keep(shard, { epoch, turn, step, rooms })
  }

  private takeOver(number: number, lock: Lock): void {
    const { cause } = lock
    const states = cause === "start" ? [] : [...this.copies.byShard.get(number)!.rooms.values()]
    const shard = new OwnedShard(number, lock, new Map())
    this.owned.set(number, shard)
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
    const [{ context }, { cause }, reign] = [this, shard.lock, this.reignOf(shard)]
    const change = RulesChange.decide(context, state)
    if (change === null) {
      const room = this.host(shard, state, [context.reigned(state, reign, cause)])
      room.audience.recall(this.copies.byShard.get(shard.shard)!.recent?.get(state.room) ?? [])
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

  /**
   * Acknowledges only while holding a lease: the owner and this runner may both have been removed from the registry
   * without knowing.
   */
  private confirm(nowMs: number): void {
    const { copies, context: { group, membership, post, rules: { fingerprint } }, unconfirmed } = this
    if (unconfirmed.size === 0 || !membership.hasLease(nowMs)) return
    const byOwner = new Map<number, Array<readonly [number, Epoch, number, number]>>()
    for (const shard of unconfirmed) {
      const [lock, copy] = [locksOf(this.registry, group)[shard], copies.byShard.get(shard)]
      if (lock == null || copy?.epoch !== lock.epoch) continue
      if (!byOwner.has(lock.owner)) byOwner.set(lock.owner, [])
      byOwner.get(lock.owner)!.push([shard, lock.epoch, copy.step, copy.turn])
    }
    unconfirmed.clear()
    for (const [owner, shards] of byOwner) {
      post.send(this.peerOf(owner), { _tag: "held", by: this.self, shards, ...(fingerprint && { fingerprint }) })
    }
  }

  private readonly isKept = (state: RoomState): boolean => {
    const room = this.rooms.get(state.room)!
    return room.journal.kept >= state.seq ||
      (!this.context.waitsForJournal && !room.isOmitted && !room.awaitsJournal(state))
  }

  private replicate(owned: OwnedShard, nowMs: number): void {
    const { membership, post, released } = this.context
    const { lock: { epoch, turn }, rooms, shard } = owned
    owned.send(nowMs, (to, next) => {
      if (next !== null && this.withOtherRules.has(this.peerOf(to))) {
        const [peer, { state, step }] = [this.peerOf(to), next]
        const record = this.rooms.get(state.room)!.records.write(peer, state)
        post.send(peer, { _tag: "record", to, room: state.room, epoch, step, ...record })
      } else if (next !== null) this.toStandbys.add(to, epoch, next.events, next.state, next.step)
      else if (post.health.get(this.peerOf(to)) === "up") {
        for (const room of rooms.keys()) this.rooms.get(room)!.records.forget(this.peerOf(to))
        const omitted = oversized([...rooms.values()])
        for (const room of omitted) this.rooms.get(room)!.isOmitted = true
        post.send(this.peerOf(to), {
          _tag: "copy",
          to,
          shard,
          epoch,
          turn,
          step: owned.step,
          rooms: [...rooms.values()].filter(({ room }) => !omitted.includes(room)),
          ...(omitted.length > 0 && { omitted })
        })
      }
    })
    if (!membership.hasLease(nowMs)) return
    for (let step = owned.release(this.isKept); step !== undefined; step = owned.release(this.isKept)) {
      const room = this.rooms.get(step.state.room)!
      room.audience.show(step)
      this.shown.add(room)
      released(step.state, nowMs - step.atMs)
    }
  }
}
