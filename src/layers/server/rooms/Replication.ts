/** Sends an owner's steps to its standbys, and to the gateways once the standbys hold them. Synchronous. */
import type { Position } from "../../../core/cluster/Audience.ts"
import { oversized } from "../../../core/cluster/CopySize.ts"
import { MoveTiming } from "../../../core/cluster/MoveTiming.ts"
import type { OwnedShard } from "../../../core/cluster/OwnedShard.ts"
import { memberOf } from "../../../core/cluster/Registry.ts"
import type { ShardLocks } from "../../../core/cluster/ShardLocks.ts"
import { type LogsCodec, logsCodec } from "../../../core/data/codec/Logs.ts"
import { eventsWeightMax, weightOfEvents } from "../../../core/data/codec/Weight.ts"
import { isCompared } from "../../../core/host/sequencer/IdleRooms.ts"
import type { ChangedRooms } from "../../../core/replication/ChangedRooms.ts"
import { digestOf } from "../../../core/room/Digests.ts"
import type * as Room from "../../../core/room/Room.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { callsBetween } from "../../../core/room/Trail.ts"
import type { Event } from "../../../protocol/Event.ts"
import type { Epoch, PeerId, RoomId } from "../../../protocol/Ids.ts"
import { shardedRoomsMax } from "../../../protocol/Limits.ts"
import type { LogEvents } from "../../../protocol/Replication.ts"
import { type ShardMessageOf, trailCallsMax } from "../../../protocol/Shards.ts"
import type { RunnerContext } from "../RunnerContext.ts"
import type { HostedRoom } from "./HostedRoom.ts"

/**
 * Maximum rooms per message, chosen so that a message stays within the receiver's limit even if every room is full of
 * events.
 */
const logsMax = 256

interface Bundle {
  readonly logs: Array<LogEvents>
  readonly epochs: Array<Epoch>
  readonly steps: Array<number>
  readonly records: Array<Uint8Array | null>
}

/** Batches the events of many rooms into one message per peer. */
class Bundles<To> {
  private readonly waiting = new Map<To, Bundle & { weight: number }>()

  constructor(
    private readonly codec: LogsCodec,
    private readonly digestEvery: number,
    private readonly send: (to: To, bits: Uint8Array, bundle: Bundle) => void
  ) {}

  add(
    to: To,
    epoch: Epoch,
    events: ReadonlyArray<Event>,
    state: Room.RoomState,
    step = 0,
    record: Uint8Array | null = null
  ): void {
    const { room, seq } = state
    const weight = weightOfEvents(events) + (record?.length ?? 0)
    if (weight > eventsWeightMax) this.flush()
    const bundle = this.waiting.getOrInsertComputed(to, () => ({
      logs: [],
      epochs: [],
      steps: [],
      records: [],
      weight: 0
    }))
    const digest = record === null && isCompared(events, state, this.digestEvery)
      ? { seq, hash: digestOf(state) }
      : null
    bundle.epochs.push(epoch)
    bundle.steps.push(step)
    bundle.records.push(record)
    bundle.logs.push({ room, events, after: null, shown: seq, digest })
    bundle.weight += weight
    if (bundle.logs.length === logsMax || bundle.weight > eventsWeightMax) this.flush()
  }

  flush(): void {
    for (const [to, bundle] of this.waiting) {
      this.send(to, this.codec.pack({ epoch: 0 as Epoch, logs: bundle.logs }), bundle)
    }
    this.waiting.clear()
  }
}

/** The most watch requests that wait for a newer registry. Gateways repeat those that are dropped. */
const earlyMax = 4 * shardedRoomsMax

export class Replication {
  readonly moveTiming: MoveTiming
  /** Shards and rooms that may have something to send. */
  readonly changed = new Set<OwnedShard>()
  private readonly shown = new Set<HostedRoom>()
  /** Each gateway's latest request to watch a room in an epoch that this runner's registry has not reached. */
  private readonly early = new Map<string, readonly [PeerId, ShardMessageOf<"watch">]>()
  /** The standbys and gateways whose code differs from this runner's. */
  private readonly withOtherRules = new Set<PeerId>()
  private readonly toStandbys: Bundles<number>
  private readonly toGateways: Bundles<PeerId>

  constructor(
    private readonly context: RunnerContext,
    private readonly locks: ShardLocks,
    private readonly owned: ReadonlyMap<number, OwnedShard>,
    private readonly rooms: ReadonlyMap<RoomId, HostedRoom>,
    /** Marks each room of which clients may see more. */
    private readonly shownRooms: ChangedRooms
  ) {
    const { config: { digestEvery }, game, post } = context
    this.moveTiming = new MoveTiming(1_000 / game.tickRate)
    this.toStandbys = new Bundles(
      logsCodec(game.Input),
      digestEvery,
      (to, bits, { epochs, records, steps }) =>
        post.send(this.locks.peerOf(to), { _tag: "steps", to, bits, epochs, steps, records })
    )
    this.toGateways = new Bundles(
      logsCodec(game.Input),
      digestEvery,
      (to, bits, { epochs }) => post.send(to, { _tag: "events", bits, epochs })
    )
  }

  /** Call when the link to a peer was replaced: messages in flight may have been lost. */
  relinked(peer: PeerId): void {
    const number = this.locks.registry.members.find(({ peerId }) => peerId === peer)?.number ?? 0
    for (const shard of this.owned.values()) shard.copyAgain(number)
  }

  unlinked(peer: PeerId): void {
    this.withOtherRules.delete(peer)
    for (const room of this.rooms.values()) room.unwatch(peer)
  }

  watch(from: PeerId, message: ShardMessageOf<"watch">): void {
    const { epoch, head, room } = message
    if (epoch > this.locks.registry.version) {
      if (this.early.size < earlyMax) this.early.set(`${from} ${room}`, [from, message])
      return
    }
    const hosted = this.rooms.get(room)
    if (hosted === undefined || (hosted.state.ended && head === null)) {
      return this.context.post.send(from, { _tag: "absent", room })
    }
    if (hosted.reign.epoch !== epoch) return
    this.noteRules(from, message.fingerprint)
    if (head === null) hosted.records.forget(from)
    hosted.audience.watchers.set(from, head)
    if (head !== null) hosted.wasShown(head)
    this.changed.add(hosted.shard)
    this.shown.add(hosted)
  }

  /** Call after each change of the registry. */
  retryEarlyWatches(): void {
    const early = [...this.early.values()]
    this.early.clear()
    for (const [from, message] of early) this.watch(from, message)
  }

  held(from: PeerId, { by, fingerprint, shards }: ShardMessageOf<"held">): void {
    if (memberOf(this.locks.registry, by)?.peerId !== from) return
    if (this.noteRules(from, fingerprint)) this.relinked(from)
    const nowMs = this.context.nowMs()
    const { waitsForJournal } = this.context
    for (const [number, epoch, step, turn] of shards) {
      const shard = this.owned.get(number)
      if (shard?.lock.epoch !== epoch) continue
      if (!waitsForJournal) this.moveTiming.acknowledged(shard.lagMs(nowMs), nowMs)
      shard.confirm(by, step, turn, nowMs)
      this.changed.add(shard)
    }
  }

  flush(): void {
    const { changed, context: { nowMs }, shown, toGateways, toStandbys } = this
    if (changed.size + shown.size === 0) return
    const now = nowMs()
    for (const shard of changed) this.replicate(shard, now)
    changed.clear()
    toStandbys.flush()
    for (const room of shown) room.audience.send((...news) => this.show(room, ...news))
    shown.clear()
    toGateways.flush()
  }

  /** Brings a gateway up to `state`, in the cheapest way. The one in this process gets the object itself. */
  private show(
    { records, reign: { epoch } }: HostedRoom,
    to: PeerId,
    from: Position | null,
    state: RoomState,
    ticks: ReadonlyArray<Event> | null
  ): void {
    const { game, post } = this.context
    if (post.isOwn(to)) return post.send(to, { _tag: "room", epoch, state })
    if (ticks !== null && !this.withOtherRules.has(to)) return this.toGateways.add(to, epoch, ticks, state)
    const bytes = records.difference(to, state)
    if (bytes === null) return post.send(to, { _tag: "room", epoch, state: records.whole(to, state) })
    const mayRepeat = from !== null && game.prediction && !this.withOtherRules.has(to)
    const calls = mayRepeat ? callsBetween(from.game, state.game) : null
    const trail = calls !== null && calls.length <= trailCallsMax && { trail: { since: from!.seq, calls } }
    post.send(to, { _tag: "difference", room: state.room, epoch, bytes, ...trail })
  }

  /** Returns whether the peer has just turned out to have other rules, and so has ignored the events that it was sent. */
  private noteRules(peer: PeerId, fingerprint: string | undefined): boolean {
    const isKnown = this.withOtherRules.delete(peer)
    if (fingerprint === undefined || (this.context.rules.fingerprint ?? fingerprint) === fingerprint) return false
    this.withOtherRules.add(peer)
    return !isKnown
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
      const peer = this.locks.peerOf(to)
      if (next !== null) {
        const { events, isPlain, state, step } = next
        const needsRecord = !isPlain || this.withOtherRules.has(peer)
        const record = needsRecord ? this.rooms.get(state.room)!.records.record(peer, state) : null
        this.toStandbys.add(to, epoch, events, state, step, record)
      } else if (post.health.get(peer) === "up") {
        const omitted = oversized([...rooms.values()])
        for (const room of omitted) this.rooms.get(room)!.isOmitted = true
        post.send(peer, {
          _tag: "copy",
          to,
          shard,
          epoch,
          turn,
          step: owned.step,
          rooms: [...rooms.values()].filter(({ room }) => !omitted.includes(room))
            .map((state) => this.rooms.get(state.room)!.records.whole(peer, state)),
          ...(omitted.length > 0 && { omitted })
        })
      }
    })
    if (!membership.hasLease(nowMs)) return
    for (let step = owned.release(this.isKept); step !== undefined; step = owned.release(this.isKept)) {
      const room = this.rooms.get(step.state.room)!
      room.audience.show(step)
      this.shown.add(room)
      this.shownRooms.mark(room.id)
      released(step.state, nowMs - step.atMs)
    }
  }
}
