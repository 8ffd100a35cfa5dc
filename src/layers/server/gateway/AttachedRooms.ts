/**
 * The rooms that a gateway's clients use. Each has one subscription at its owner, however many clients there are. The
 * recovery from every failure is the same: subscribe again, stating the local head of the log. Synchronous.
 */
import { LogBatch } from "../../../core/cluster/LogBatch.ts"
import { areOrderedBy, RecordReader } from "../../../core/cluster/RecordStream.ts"
import { locksOf, memberOf } from "../../../core/cluster/Registry.ts"
import { Unreadable } from "../../../core/data/codec/Bits.ts"
import { logsCodec } from "../../../core/data/codec/Logs.ts"
import { Deadlines } from "../../../core/data/Deadlines.ts"
import type { Applier } from "../../../core/host/faults/Applier.ts"
import type { ViewCache } from "../../../core/host/faults/ViewCache.ts"
import { rulesOf } from "../../../core/host/RulesId.ts"
import { LogApplier, type Observer } from "../../../core/replication/replica/LogApplier.ts"
import type { ReignChange } from "../../../core/replication/replica/ReignHistory.ts"
import { headOf } from "../../../core/replication/RoomStore.ts"
import { isAction } from "../../../core/room/Actions.ts"
import { matchesDigest } from "../../../core/room/Digests.ts"
import * as Room from "../../../core/room/Room.ts"
import { mayIdle } from "../../../core/room/Stepless.ts"
import { callsBetween, type PublicCall, rememberAll } from "../../../core/room/Trail.ts"
import { wear, wornMax } from "../../../core/room/Wear.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { load } from "../../../games/Load.ts"
import { type Epoch, mainRoom, type PeerId, type RoomId, type Seq } from "../../../protocol/Ids.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import type { Registry } from "../../../protocol/Registry.ts"
import type { ReignCause, ReignRef } from "../../../protocol/Reign.ts"
import type { LogEvents } from "../../../protocol/Replication.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import { type ShardMessageOf, TrailCall } from "../../../protocol/Shards.ts"
import { guard } from "../../../protocol/Validation.ts"
import type { Post } from "../placement/Post.ts"
import { shardOf } from "../placement/Ring.ts"
import type { Measure } from "../status/ClusterMetrics.ts"

/** Resubscribe to a room after this long without a message. */
const againMs = 500
/** The same for an idle room. It does not count as idle for `doubtMs` after a request or a sign of a lost message. */
const idleAgainMs = 30_000
const doubtMs = 3_000
/** How long a subscription outlives its last client, which leaves time to release that client's seat. */
const lingerMs = 3_000

const isTrailCall = guard(TrailCall)

export interface Attached {
  readonly shard: number
  users: number
  usedAtMs: number
  /**
   * Options for opening the room if it does not exist. Null means the game's defaults; undefined means do not open it.
   */
  options: RoomOptions | null | undefined
  /** The owner that holds the subscription, and the time of the last request or response. */
  reign: ReignRef | null
  heardAtMs: number
  /** When a message from the owner was last expected, unless one has come since. */
  expectedAtMs: number
  /** The last tick published, for measuring failover time. */
  last: { reign: ReignRef; clock: number; atMs: number; isLost: boolean } | null
}

interface Dependencies extends Omit<Observer, "applied"> {
  readonly game: AnyGame
  readonly applier: Applier
  readonly views: ViewCache
  readonly group: string
  readonly post: Post
  readonly measure: Measure
  readonly registry: () => Registry
  /** See `LastHeard`. */
  readonly idleUntilMs: (owner: PeerId) => number
  readonly hostChanged: (change: ReignChange) => void
  readonly reject: (peer: PeerId, detail: string) => void
  /** Called with a snapshot that is invalid under these rules. */
  readonly refused: (state: Room.RoomState) => void
}

export class AttachedRooms {
  readonly all = new Map<RoomId, Attached>()
  readonly logApplier: LogApplier
  /** The events that have arrived but are not applied yet. */
  private readonly batch: LogBatch = new LogBatch(
    (logs) => this.logApplier.prepare(logs),
    (logs) => areOrderedBy(this.rules, logs, this.stateOf)
  )
  /** When each subscription next needs a check. */
  private readonly checks = new Deadlines<RoomId>()
  private readonly rules: RulesId
  private readonly isInput: (input: unknown) => boolean
  private readonly records = new RecordReader()
  /** The states that have arrived and are not shown yet. */
  private readonly arrived = new Map<RoomId, Room.RoomState>()

  constructor(private readonly deps: Dependencies) {
    const { ended, game, shown } = deps
    this.rules = rulesOf(game)
    this.isInput = guard(game.Input)
    const lost: Observer["lost"] = (room, what, seen) => {
      const { last } = this.all.get(room)!
      if (last !== null) last.isLost = true
      deps.lost(room, what, seen)
    }
    this.logApplier = new LogApplier(game, this.isInput, { applied: () => {}, shown, ended, lost }, deps.applier)
  }

  readonly stateOf = (room: RoomId): Room.RoomState | null => this.logApplier.rooms.get(room)?.state ?? null

  /** Subscribes to the room. The subscription lasts until `lingerMs` after the last call or user. */
  want(room: RoomId): Attached {
    const usedAtMs = this.deps.post.nowMs()
    let attached = this.all.get(room)
    if (attached === undefined) {
      attached = {
        shard: shardOf(this.deps.group, room),
        users: 0,
        usedAtMs,
        options: undefined,
        reign: null,
        heardAtMs: 0,
        expectedAtMs: -Infinity,
        last: null
      }
      this.all.set(room, attached)
      this.deps.post.activity.stir()
      this.watch(room)
    }
    attached.usedAtMs = usedAtMs
    this.checks.advance(room, usedAtMs)
    return attached
  }

  /**
   * Options for opening the room if no runner has it. A room that was played here may have been lost before it reached
   * the journal.
   */
  optionsOf(room: RoomId): RoomOptions | null | undefined {
    const state = this.stateOf(room)
    // Everybody shares the main room, so its first client does not choose its options.
    if (room === mainRoom) return state?.options ?? null
    return state === null ? this.all.get(room)?.options : state.options
  }

  watch(room: RoomId, from = this.stateOf(room)): void {
    const attached = this.all.get(room)
    if (attached === undefined) return
    const { post, registry } = this.deps
    const lock = this.lockOf(attached)
    const reign = lock && { epoch: lock.epoch, host: memberOf(registry(), lock.owner)!.peerId }
    attached.reign = reign
    attached.heardAtMs = post.nowMs()
    this.checks.advance(room, attached.heardAtMs + againMs)
    if (reign !== null) this.subscribe(reign.host, room, reign.epoch, from)
  }

  /**
   * Call when a runner's link has closed. Its removal is probably the registry's next change, so this subscribes to its
   * rooms at their standbys, which hold the requests until then. A standby ignores a request for any other epoch.
   */
  expectTakeover(owner: PeerId): void {
    const registry = this.deps.registry()
    const epoch = registry.version + 1 as Epoch
    for (const [room, attached] of this.all) {
      if (attached.reign?.host !== owner) continue
      const standby = memberOf(registry, this.lockOf(attached)?.standby ?? 0)
      const state = this.stateOf(room)
      if (standby !== undefined) this.subscribe(standby.peerId, room, epoch, state)
    }
  }

  /** Ends a room that has ended for good while this gateway could not follow it. */
  close(held: Room.RoomState): void {
    if (this.stateOf(held.room) !== held) return
    this.records.forget(held.room)
    const end = { ...held, seq: held.seq + 1 as Seq, ended: true, why: "closed" } as const
    this.logApplier.adopt(end, end.reign)
    this.logApplier.show(end.room, end.seq)
  }

  /** Call when the room's owner should have something to send. */
  expect(room: RoomId): void {
    const attached = this.all.get(room)
    if (attached === undefined) return
    attached.expectedAtMs = this.deps.post.nowMs()
    this.checks.advance(room, attached.expectedAtMs)
  }

  /** Whether silence is normal, because the room's owner has sent its state and nothing has been asked of it since. */
  readonly isIdle = (room: RoomId, nowMs: number = this.deps.post.nowMs()): boolean => {
    if (!mayIdle(this.deps.game)) return false
    const { expectedAtMs, reign } = this.all.get(room)!
    const state = this.stateOf(room)
    return state !== null && state.sealed === undefined && state.reign.epoch === reign?.epoch &&
      nowMs - expectedAtMs > doubtMs
  }

  /** The rooms that have not advanced for `forMs`, including those that have not opened yet. */
  stalled(forMs: number): ReadonlyArray<RoomId> {
    const sinceMs = this.deps.post.nowMs() - forMs
    return [...this.all].filter(([, { last }]) => last === null || last.atMs < sinceMs).map(([room]) => room)
  }

  /** Call after each registry change. `relinked` is a runner whose link has just been replaced. */
  look(relinked?: PeerId): void {
    for (const room of this.all.keys()) this.check(room, relinked)
  }

  /** Call periodically. */
  lookAtDue(): void {
    for (const room of this.checks.takeDue(this.deps.post.nowMs())) this.check(room)
  }

  events(from: PeerId, { bits, epochs }: ShardMessageOf<"events">): void {
    const { game, post, reject } = this.deps
    const read = logsCodec(game.Input).unpack(bits)
    if (read instanceof Unreadable) return reject(from, "undecodable events")
    if (read.logs.some(({ room }) => this.arrived.has(room))) this.flush()
    const nowMs = post.nowMs()
    const isAdded = this.batch.add(read.logs, () => {
      for (const [at, log] of read.logs.entries()) {
        if (this.isOwner(from, log.room, epochs[at]!)) this.follow(log, epochs[at]!, nowMs)
      }
    })
    if (!isAdded) read.logs.forEach(({ room }) => this.watch(room, null))
  }

  /** The runner in this process sends its own objects, which it has checked. */
  room(from: PeerId, { epoch, state }: ShardMessageOf<"room">): void {
    if (!this.isOwner(from, state.room, epoch)) return
    if (this.deps.post.isOwn(from)) this.take(this.deps.game.has.views ? this.copyOf(state) : state)
    else this.takeIfValid(this.records.whole(state))
  }

  difference(from: PeerId, { bytes, epoch, room, trail }: ShardMessageOf<"difference">): void {
    if (!this.isOwner(from, room, epoch)) return
    const state = this.records.read(room, bytes)
    if (state === null) return this.watch(room, null)
    this.batch.flush()
    const before = this.stateOf(room)
    if (trail !== undefined && trail.since === before?.seq && trail.calls.every(this.isCall)) {
      rememberAll(before.game, trail.calls, state.game)
    }
    this.takeIfValid(state)
  }

  /** Shows what has arrived. The views of all those rooms share one time limit. */
  flush(): void {
    this.batch.flush()
    if (this.arrived.size === 0) return
    const states = [...this.arrived.values()]
    const nowMs = this.deps.post.nowMs()
    this.arrived.clear()
    this.deps.views.prepareAll(states)
    for (const state of states) this.show(state, nowMs)
  }

  /** A `view` that changes its argument by mistake must not reach the runner's state. */
  private copyOf(state: Room.RoomState): Room.RoomState {
    const base = this.records.baseOf(state.room)
    const before = this.stateOf(state.room)
    const copy = this.records.whole(state)
    if (this.deps.game.prediction && base !== null && base.seq === before?.seq) {
      rememberAll(before.game, callsBetween(base.game, state.game) ?? [], copy.game)
    }
    return copy
  }

  private readonly isCall = (call: unknown): call is PublicCall =>
    isTrailCall(call) && (call[0] === "step"
      ? call[1].every(({ input }) => this.isInput(input))
      : call[0] === "timers" || isAction(this.deps.game, call[1]))

  private takeIfValid(state: Room.RoomState): void {
    const isValid = load(this.deps.game, state, this.stateOf(state.room))._tag === "ready" && wear(state) <= wornMax
    if (isValid) this.take(state)
    else this.deps.refused(state)
  }

  private take(state: Room.RoomState): void {
    if (this.arrived.has(state.room)) this.flush()
    else this.batch.flush()
    const before = this.stateOf(state.room)
    if (before !== null && Room.compareHeads(state, before) < 0) return
    const continues = before?.seed === state.seed && before.reign.epoch === state.reign.epoch && !before.ended
    if (continues) this.logApplier.advance(before, state)
    if (continues || this.logApplier.adopt(state, state.reign)) this.arrived.set(state.room, state)
  }

  private check(room: RoomId, relinked?: PeerId): void {
    const { post } = this.deps
    const nowMs = post.nowMs()
    const attached = this.all.get(room)!
    const { heardAtMs, reign, usedAtMs, users } = attached
    if (users === 0 && nowMs - usedAtMs > lingerMs) {
      this.all.delete(room)
      this.checks.delete(room)
      this.logApplier.forget(room)
      this.records.forget(room)
      if (reign !== null) post.send(reign.host, { _tag: "unwatch", room })
      return
    }
    if (reign?.host === relinked) attached.expectedAtMs = nowMs
    const isSilent = nowMs - heardAtMs > (this.isIdle(room, nowMs) ? idleAgainMs : againMs)
    if (this.lockOf(attached)?.epoch !== reign?.epoch || reign?.host === relinked || isSilent) this.watch(room)
    const silentAtMs = attached.heardAtMs + (this.isIdle(room, nowMs) ? idleAgainMs : againMs)
    this.checks.set(room, Math.min(silentAtMs, users === 0 ? usedAtMs + lingerMs : Infinity))
  }

  private subscribe(runner: PeerId, room: RoomId, epoch: Epoch, from: Room.RoomState | null): void {
    const { fingerprint } = this.rules
    const head = from && headOf(from)
    this.deps.post.send(runner, { _tag: "watch", room, epoch, head, ...(fingerprint && { fingerprint }) })
  }

  private lockOf({ shard }: Attached) {
    return locksOf(this.deps.registry(), this.deps.group)[shard] ?? null
  }

  private isOwner(from: PeerId, room: RoomId, epoch: Epoch): boolean {
    const attached = this.all.get(room)
    if (attached === undefined) this.deps.post.send(from, { _tag: "unwatch", room })
    return attached?.reign?.host === from && attached.reign.epoch === epoch
  }

  private follow(log: LogEvents, epoch: Epoch, nowMs: number): void {
    const { digest, events, room } = log
    const before = this.stateOf(room)
    // Wait for the epoch's first event. If a snapshot was lost with its link, later sequence numbers could match by
    // accident.
    if (before === null || (before.reign.epoch !== epoch && !events.some(({ _tag }) => _tag === "reigned"))) return
    const fresh = events[0]!.seq > before.seq ? log : { ...log, events: events.filter(({ seq }) => seq > before.seq) }
    const followed = this.logApplier.follow(before.reign, fresh)
    if (followed === "failed") this.watch(room, null)
    if (followed !== "held") return this.expect(room)
    const state = this.stateOf(room)!
    if (digest?.seq !== state.seq || matchesDigest(state, digest.hash)) return this.show(state, nowMs)
    this.deps.measure("desyncs", 1)
    this.watch(room, null)
  }

  private show({ clock, reign, room, sealed, seq }: Room.RoomState, nowMs: number): void {
    const attached = this.all.get(room)!
    const { last } = attached
    attached.heardAtMs = nowMs
    attached.expectedAtMs = -Infinity
    attached.options = undefined
    if (sealed !== undefined) this.checks.advance(room, nowMs + againMs)
    this.logApplier.show(room, seq)
    if (last?.clock === clock) return
    attached.last = { reign, clock, atMs: nowMs, isLost: false }
    if (last === null || last.reign.epoch === reign.epoch || this.deps.game.ordering === "committed") return
    const cause: ReignCause = this.lockOf(attached)!.cause
    const failoverMs = Math.max(0, nowMs - Math.max(last.atMs, this.deps.idleUntilMs(last.reign.host)))
    this.deps.measure("failovers", failoverMs / 1_000, cause)
    // Players are not notified of a planned move.
    if (cause === "handover") return
    // After a start from the journal, another gateway may have shown more than this one.
    const nothingLost = !last.isLost && cause !== "start"
    const change = { room, epoch: reign.epoch, from: last.reign, to: reign, failoverMs, nothingLost }
    this.deps.hostChanged({ ...change, cause: cause === "start" ? "crash" : cause })
  }
}
