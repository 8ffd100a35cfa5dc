/** A room on its owner, for one epoch. Drives the sequencer and appends its events to the shard. Synchronous. */
import { Audience } from "../../../core/cluster/Audience.ts"
import { Lockouts, type LostGateways } from "../../../core/cluster/Lockouts.ts"
import type { OwnedShard } from "../../../core/cluster/OwnedShard.ts"
import { arePlain, RecordWriter } from "../../../core/cluster/RecordStream.ts"
import type { Uptime } from "../../../core/cluster/Uptime.ts"
import type { Plan } from "../../../core/host/backend/Plan.ts"
import { isExpiring } from "../../../core/host/Expiry.ts"
import type { RuleRunner } from "../../../core/host/faults/RuleRunner.ts"
import type { Proposal, Verdict } from "../../../core/host/faults/Trial.ts"
import { LiveRoom } from "../../../core/host/LiveRoom.ts"
import type { Missing } from "../../../core/host/sequencer/Absences.ts"
import type { InputCounters } from "../../../core/host/sequencer/Inputs.ts"
import { emptyRoomMs, isEmpty, keepsAllSeats, keptInPlayMs } from "../../../core/host/sequencer/Lifecycle.ts"
import { Sequencer } from "../../../core/host/sequencer/Sequencer.ts"
import * as Sleep from "../../../core/host/sequencer/Sleep.ts"
import type { TickSchedule } from "../../../core/host/sequencer/TickSchedule.ts"
import { hasMove } from "../../../core/room/Durability.ts"
import { returnMs } from "../../../core/room/Outages.ts"
import { pendingIn } from "../../../core/room/Outbox.ts"
import * as Room from "../../../core/room/Room.ts"
import { isDue } from "../../../core/room/RoomTime.ts"
import { mayIdle } from "../../../core/room/Stepless.ts"
import type { ReplayRecorder, ReplayWrite } from "../../../core/storage/replays/ReplayRecorder.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { Head } from "../../../protocol/Event.ts"
import { mainRoom, type PeerId, type TokenHash } from "../../../protocol/Ids.ts"
import type { InputMessage, SeatRefused } from "../../../protocol/Input.ts"
import type { JournalRow } from "../../../protocol/Registry.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import type { RoomChange } from "../../../protocol/RoomChange.ts"
import type { ClusterSettings } from "../../../services/node/ClusterConfig.ts"
import type { ReplayWriter } from "../../hosting/replays/ReplayWriter.ts"
import { RoomJournal } from "./RoomJournal.ts"

/** Dependencies shared by all rooms of a runner. */
export interface RoomContext {
  readonly game: AnyGame
  readonly config: ClusterSettings
  readonly nowMs: () => number
  /** Milliseconds since 1970. */
  readonly wallMs: () => number
  readonly isThere: (gateway: PeerId) => boolean
  readonly membership?: { readonly isAwaited: (nowMs: number) => boolean }
  /** When the last gateway went away. */
  readonly outage?: { atMs: number }
  readonly lostGateways: LostGateways
  readonly ruleRunner: RuleRunner
  readonly counters: InputCounters & { inputsApplied: number }
  /** Missing unless the runner records replays. */
  readonly replays?: ReplayWriter | undefined
  readonly actionWrites?: {
    readonly add: (room: HostedRoom) => void
    readonly isNeeded: (shard: OwnedShard) => boolean
  }
}

export class HostedRoom extends LiveRoom {
  readonly audience = new Audience()
  readonly journal: RoomJournal
  readonly records: RecordWriter<PeerId | "storage">
  private readonly replay: ReplayRecorder | undefined
  /** When the journal writer last took a row. */
  writtenAtMs = -Infinity
  /** When the room last had a player or spectator, or infinity while it has one. */
  usedAtMs: number
  /** The last event after which effects were waiting, or 0. */
  pendingAtSeq = 0
  /** Set while a newer version checks whether it can migrate the present state. */
  isPaused = false
  /** The event at which the room was restored from the journal after it had lost its owner and standby. */
  restoredAtSeq: number | undefined
  /** Set while the room is expiring, once its stored state has been copied (see `ExpiredRows`). */
  isCopied = false
  /** Set once a copy of the shard has left the room out. Its events then wait for the journal. */
  isOmitted = false
  /** The moves up to this event were stored before this runner began to host the room. */
  private storedUpTo = 0
  /** The steps with a move that may not be stored yet, oldest first, each by its last event. */
  private readonly moves: Array<number>
  /** The last event that a backend has waited for. */
  private urgentUpTo = 0
  /** Since when every write of this room has failed. */
  private failingSinceMs = Infinity
  /** Set while the storage works but rejects this room's rows. Unlike an outage, that may never end, so actions wait. */
  private isRejected = false
  private readonly sequencer: Sequencer
  private readonly lockouts: Lockouts
  private readonly hostedAtMs: number

  constructor(
    private readonly context: RoomContext,
    readonly shard: OwnedShard,
    readonly reign: ReignRef,
    state: Room.RoomState,
    lastMove: number = state.seq,
    private readonly schedule?: TickSchedule,
    runner?: { readonly uptime: Uptime; isUp(): boolean }
  ) {
    super(state)
    this.moves = [lastMove]
    const { config, counters, game, nowMs } = context
    this.records = new RecordWriter(game.has.withoutDraft)
    // The journal holds only a part of the queue, and one writer would copy the rest again for each record.
    const hasQueue = state.room === mainRoom && game.queue !== undefined
    const rows = hasQueue ? new RecordWriter<"storage">(game.has.withoutDraft) : this.records
    this.journal = new RoomJournal(game, shard.shard, reign.epoch, rows)
    this.replay = context.replays?.recorderOf(context.ruleRunner.views, reign.epoch)
    const outages = runner && {
      holds: (now: Room.RoomState): boolean => !runner.isUp() && this.needsStorage(now),
      past: () => runner.uptime.outagesOf(shard, context.wallMs())
    }
    this.sequencer = new Sequencer(game, config, context.wallMs, context.ruleRunner, counters, null, schedule, outages)
    this.lockouts = new Lockouts(context.lostGateways, Math.min(returnMs, keptInPlayMs(game, config)))
    this.sequencer.absences.isLockedOut = (record) => this.lockouts.keeps(record, nowMs())
    this.usedAtMs = this.hostedAtMs = nowMs()
  }

  /**
   * Whether the journal lacks something that may be stored. A seal or an end may not be until the standby holds it: the standby
   * would otherwise continue a room whose name another group has taken.
   */
  get needsWrite(): boolean {
    const { journal, shard, state } = this
    if (this.needsCopy) return false
    return journal.lacks(state) && (this.phase.takesEvents || shard.isReplicated(state.room))
  }

  /** Whether clients must not see this state of the room yet, because it follows a move that is not stored. */
  awaitsJournal({ seq }: Room.RoomState): boolean {
    const { moves } = this
    while (moves.length > 0 && moves[0]! <= Math.max(this.journal.kept, this.storedUpTo)) moves.shift()
    return moves.length > 0 && moves[0]! <= seq &&
      (this.isRejected || this.context.actionWrites?.isNeeded(this.shard) === true)
  }

  get isWriteUrgent(): boolean {
    return this.journal.kept < this.urgentUpTo || this.awaitsJournal(this.state)
  }

  /** Has the present state written without waiting for the periodic write. Unlike an action, it holds up no client. */
  storeNow(): void {
    this.urgentUpTo = this.state.seq
    this.context.actionWrites?.add(this)
  }

  /** Decides on a backend's change. The caller orders the events. */
  plan(change: RoomChange): Plan {
    return this.sequencer.change(this.state, change)
  }

  /** What to add to the room's replays now that this row is stored. No frame is then ahead of the journal. */
  recordedUpTo({ seq }: JournalRow): ReadonlyArray<ReplayWrite> {
    return this.replay?.take(seq) ?? []
  }

  /** Call after each write. `probedAtMs` is when the storage last passed its probe before that write. */
  noteWrite(isKept: boolean, probedAtMs: number): void {
    this.isRejected = !isKept && probedAtMs > this.failingSinceMs
    this.failingSinceMs = isKept ? Infinity : Math.min(this.failingSinceMs, this.context.nowMs())
  }

  /** A gateway's log ends at `head`. Its moves were stored before it got them, which spares most takeovers a write. */
  wasShown(head: Pick<Head, "reign" | "seed" | "seq">): void {
    if (head.seed !== this.state.seed || !Room.contains(this.state, head)) return
    this.storedUpTo = Math.max(this.storedUpTo, head.seq)
  }

  get needsCopy(): boolean {
    return !this.isCopied && isExpiring(this.context.game, this.state)
  }

  /** Whether the room has stopped ticking, to be unloaded. Call it on every tick. */
  rests(nowMs: number): boolean {
    const { audience, context: { game, wallMs }, state } = this
    if (!this.phase.takesEvents) return true
    if (this.context.ruleRunner.retries.due(state) !== null) return false
    const sleeps = game.lifetime !== undefined
    const hasEffects = pendingIn(state).length > 0
    const isUsed = audience.watchers.size > 0 || (!sleeps && !isEmpty(game, state))
    this.usedAtMs = isUsed ? Infinity : Math.min(this.usedAtMs, nowMs)
    if (hasEffects || nowMs - this.usedAtMs < (sleeps ? Sleep.restMs : emptyRoomMs)) {
      return false
    }
    return sleeps
      ? Sleep.maySleep(game, state, wallMs())
      : Sleep.isIdle(game, state, wallMs())
  }

  /** Call after a tick. It takes an idle room off the schedule, unless the runner's periodic tasks still have work for it. */
  rest(): void {
    const { audience, journal, state } = this
    if (this.sequencer.idle === null || audience.shown !== state || journal.lacks(state)) return
    if (!this.needsCopy && pendingIn(state).length === 0) this.sequencer.rest(state)
  }

  /** A gateway keeps the client with this token waiting. */
  keepSeat(token: TokenHash): void {
    this.lockouts.waiting(this.state.seats, token, this.context.nowMs())
  }

  /** A gateway no longer watches the room. */
  unwatch(gateway: PeerId): void {
    this.records.forget(gateway)
    if (this.audience.watchers.delete(gateway)) this.schedule?.wake(this.id)
  }

  /** Asks for the journal to end with a snapshot. Returns whether it does. */
  closeJournal(): boolean {
    this.schedule?.wake(this.id)
    return this.journal.close(this.state)
  }

  /** The event that tells a room from the journal how much time has passed. */
  catchUp(): ReadonlyArray<Room.Draft> {
    return this.sequencer.catchUp(this.state)
  }

  /** Tries the events, and appends them as one step of the shard. */
  order(drafts: ReadonlyArray<Room.Draft>): Verdict {
    const verdict = this.context.ruleRunner.judge([this.proposalOf(drafts)])[0]!
    this.append(verdict, this.context.nowMs())
    return verdict
  }

  append({ events, proposal, state }: Verdict, nowMs: number): void {
    // A step without events announces a new room.
    if (events.length === 0 && proposal.drafts.length > 0 && this.shard.rooms.has(proposal.room)) return
    const before = this.state
    this.schedule?.wake(this.id)
    this.state = state!
    this.isCopied &&= isExpiring(this.context.game, this.state)
    for (const event of events) {
      if (event._tag === "tick") this.context.counters.inputsApplied += event.inputs.length
      this.journal.push(before, event, this.state)
    }
    this.replay?.record(this.state)
    if (pendingIn(this.state).length > 0) this.pendingAtSeq = this.state.seq
    // Moves that nobody waits for need no entries of their own.
    if (!this.awaitsJournal(before)) this.moves.splice(0, this.moves.length - 1)
    if (this.mustBeStored(before, events)) this.moves.push(this.state.seq)
    if (events.at(-1)?._tag === "actions") this.sequencer.idle?.spareTick(before, this.state)
    this.shard.push(events, this.state, nowMs, arePlain(before, events, this.state))
    if (this.awaitsJournal(this.state)) this.context.actionWrites?.add(this)
  }

  /** The room's next tick, which the caller has to try and to `append`. */
  tick(nowMs: number): Proposal | null {
    const { sequencer } = this
    if (this.isPaused) return null
    sequencer.absences.watch([this], this.missingOf, nowMs)
    const drafts = sequencer.tick(this, nowMs, this.keepsSeats(nowMs))
    return drafts.length > 0 ? this.proposalOf(drafts) : null
  }

  /** A player's moves, which the caller has to try and to `append` before anything else happens in the room. */
  propose(from: PeerId, message: Extract<InputMessage, { readonly _tag: "actions" }>): Proposal | null {
    const decision = this.isPaused ? [] : this.sequencer.request(this, from, message)
    return typeof decision === "string" || decision.length === 0 ? null : this.proposalOf(decision)
  }

  /** Handles a client request forwarded by a gateway. */
  handleRequest(from: PeerId, message: InputMessage): Pick<SeatRefused, "reason"> | void {
    if (message._tag === "open-room" || message._tag === "seat-refused") return
    if (message._tag === "inputs") return this.sequencer.offer(this, from, message)
    if (this.isPaused) return
    const decision = this.sequencer.request(this, from, message)
    if (typeof decision === "string") return { reason: decision }
    if (decision.length > 0 && this.order(decision).isSeatRefused) return { reason: "refused" }
  }

  /** Players of a real-time game go on without the storage, until a move or a timer has to wait for it. */
  private needsStorage(state: Room.RoomState): boolean {
    const { game } = this.context
    const time = state.time!
    return mayIdle(game) || this.awaitsJournal(state) ||
      isDue({ ...time, elapsedMs: time.elapsedMs + 1_000 / game.tickRate })
  }

  /** A room that idles has few other events than moves. If those are stored too, a crash undoes nothing that a client has seen. */
  private mustBeStored(before: Room.RoomState, events: ReadonlyArray<Room.Event>): boolean {
    return mayIdle(this.context.game) ? events.length > 0 : hasMove(before, events, this.state)
  }

  /**
   * The loss of the last gateway counts as a restart, and so does an upgrade. The log gives the time since an upgrade,
   * except in a committed game.
   */
  private keepsSeats(nowMs: number): boolean {
    const { context: { config, game }, restoredAtSeq, state: { migrated, seq } } = this
    // Absent players may be waiting at the successor's gateway.
    if (this.context.membership?.isAwaited(nowMs)) return true
    if (keepsAllSeats(game, config, nowMs - (this.context.outage?.atMs ?? -Infinity))) return true
    const events = seq - Math.max(restoredAtSeq ?? -Infinity, migrated?.seq ?? -Infinity)
    return keepsAllSeats(game, config, Math.max(nowMs - this.hostedAtMs, events * 1_000 / game.tickRate))
  }

  private proposalOf(drafts: ReadonlyArray<Room.Draft>): Proposal {
    return { room: this.state.room, state: this.state, drafts, reign: this.reign }
  }

  /** A gateway is missing while it is unreachable or is not watching the room. Either may be brief. */
  private readonly missingOf = (gateway: PeerId): Missing | null =>
    this.audience.watchers.has(gateway) && this.context.isThere(gateway) ? null : "suspect"
}
