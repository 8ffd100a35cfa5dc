/** A room on its owner, for one epoch. Drives the sequencer and appends its events to the shard. Synchronous. */
import { pendingIn } from "../../core/Outbox.ts"
import * as Room from "../../core/Room.ts"
import type { Missing } from "../../core/sequencer/Absences.ts"
import type { InputCounters } from "../../core/sequencer/Inputs.ts"
import { emptyRoomMs, isEmpty, keepsAllSeats } from "../../core/sequencer/Lifecycle.ts"
import { Sequencer } from "../../core/sequencer/Sequencer.ts"
import * as Sleep from "../../core/sequencer/Sleep.ts"
import { Audience } from "../../core/standby/Audience.ts"
import type { OwnedShard } from "../../core/standby/OwnedShard.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { Event } from "../../protocol/Event.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { InputMessage, SeatRefusal } from "../../protocol/Input.ts"
import type { ReignRef } from "../../protocol/Reign.ts"
import type { ClusterSettings } from "../../services/ClusterConfig.ts"
import { RoomJournal } from "./RoomJournal.ts"

/** Dependencies shared by all rooms of a runner. */
export interface RoomContext {
  readonly game: AnyGame
  readonly config: ClusterSettings
  readonly nowMs: () => number
  /** Milliseconds since 1970. */
  readonly wallMs: () => number
  readonly isThere: (gateway: PeerId) => boolean
  /** Reports an exception from the game's rules, which ends the room. */
  readonly threw: (room: string, thrown: unknown) => void
  readonly counters: InputCounters & { inputsApplied: number }
}

export class HostedRoom {
  readonly audience = new Audience()
  readonly journal: RoomJournal
  /** When the room last had a player or spectator. */
  usedAtMs: number
  /** The last event after which effects were waiting, or 0. */
  pendingAtSeq = 0
  /** Set while a newer version checks whether it can migrate the present state. */
  isPaused = false
  /** The event at which the room was restored from the journal after it had lost its owner and standby. */
  restoredAtSeq: number | undefined
  private readonly sequencer: Sequencer
  private readonly hostedAtMs: number

  constructor(
    private readonly context: RoomContext,
    readonly shard: OwnedShard,
    readonly reign: ReignRef,
    public state: Room.RoomState
  ) {
    const { config, counters, game, nowMs } = context
    this.journal = new RoomJournal(game, shard.shard, reign.epoch)
    this.sequencer = new Sequencer(game, config, context.wallMs, counters)
    this.usedAtMs = this.hostedAtMs = nowMs()
  }

  /**
   * Whether the journal lacks something that may be stored. A seal may not be until the standby holds it: the standby
   * would otherwise continue a room that the new version has opened.
   */
  get needsWrite(): boolean {
    const { journal, shard, state } = this
    return journal.lacks(state) && (state.sealed === undefined || shard.isReplicated(state.room))
  }

  /** Whether the room has stopped ticking, to be unloaded. Call it on every tick. */
  rests(nowMs: number): boolean {
    const { audience, context: { game, wallMs }, state } = this
    if (state.ended || state.sealed !== undefined) return true
    const [sleeps, hasEffects] = [game.lifetime !== undefined, pendingIn(state).length > 0]
    if (audience.watchers.size > 0 || (!sleeps && !isEmpty(game, state))) this.usedAtMs = nowMs
    if (hasEffects || nowMs - this.usedAtMs < (sleeps ? Sleep.restMs : emptyRoomMs)) return false
    return sleeps
      ? Sleep.maySleep(game, state, wallMs())
      : (Sleep.wakeAtMs(game, state) ?? Infinity) > wallMs() + Sleep.restMs
  }

  /** The event that tells a room from the journal how much time has passed. */
  catchUp(): ReadonlyArray<Room.Draft> {
    return this.sequencer.catchUp(this.state)
  }

  /** Numbers and applies the events as one step of the shard. */
  order(drafts: ReadonlyArray<Room.Draft>, nowMs = this.context.nowMs()): void {
    const events: Array<Event> = []
    for (const draft of drafts) {
      const event = Room.numbered(draft, this.state)
      const next = Room.fold(this.context.game, this.state, event, this.reign, this.threw)
      if (typeof next === "string") break
      this.state = next
      if (event._tag === "tick") this.context.counters.inputsApplied += event.inputs.length
      events.push(event)
      this.journal.push(event)
    }
    if (pendingIn(this.state).length > 0) this.pendingAtSeq = this.state.seq
    this.shard.push(events, this.state, nowMs)
  }

  tick(nowMs: number): void {
    const { sequencer, state } = this
    if (this.isPaused) return
    sequencer.absences.watch([state], this.missingOf, nowMs)
    const drafts = sequencer.tick(state, nowMs, this.threw, this.keepsSeats(nowMs))
    if (drafts.length > 0) this.order(drafts, nowMs)
  }

  /** Handles a client request forwarded by a gateway. */
  handleRequest(from: PeerId, message: InputMessage): SeatRefusal | void {
    if (message._tag === "open-room" || message._tag === "seat-refused") return
    if (message._tag === "inputs") return this.sequencer.offer(this.state, from, message)
    if (this.isPaused) return
    const decision = this.sequencer.request(this.state, from, message)
    if (typeof decision === "string") return decision
    if (decision.length > 0) this.order(decision)
  }

  /** An upgrade counts as a restart. The log gives the time since then, except in a committed game. */
  private keepsSeats(nowMs: number): boolean {
    const { context: { config, game }, restoredAtSeq, state: { migrated, seq } } = this
    const events = seq - Math.max(restoredAtSeq ?? -Infinity, migrated?.seq ?? -Infinity)
    return keepsAllSeats(game, config, Math.max(nowMs - this.hostedAtMs, events * 1_000 / game.tickRate))
  }

  private readonly threw = (thrown: unknown): void => this.context.threw(this.state.room, thrown)

  /** A gateway is missing while it is unreachable or is not watching the room. Either may be brief. */
  private readonly missingOf = (gateway: PeerId): Missing | null =>
    this.audience.watchers.has(gateway) && this.context.isThere(gateway) ? null : "suspect"
}
