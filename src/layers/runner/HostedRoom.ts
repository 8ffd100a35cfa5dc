/** A room on its owner, for one epoch. Decides which events are appended to its log. Synchronous. */
import { InputBuffer } from "../../core/InputBuffer.ts"
import * as Match from "../../core/Match.ts"
import * as Room from "../../core/Room.ts"
import * as Seats from "../../core/Seats.ts"
import { Audience } from "../../core/standby/Audience.ts"
import type { OwnedShard } from "../../core/standby/OwnedShard.ts"
import { type AnyGame, seatsMax } from "../../games/Game.ts"
import type { Event } from "../../protocol/Event.ts"
import type { PeerId, SeatId } from "../../protocol/Ids.ts"
import type { InputMessage, SeatRefusal } from "../../protocol/Input.ts"
import type { ReignRef } from "../../protocol/Reign.ts"
import type { ClusterSettings } from "../../services/ClusterConfig.ts"
import { absences, type Attendance } from "../ticking/Plans.ts"
import { Substitutes } from "../ticking/Substitutes.ts"
import { RoomJournal } from "./RoomJournal.ts"

/** Dependencies shared by all rooms of a runner. */
export interface RoomContext {
  readonly game: AnyGame
  readonly config: ClusterSettings
  readonly nowMs: () => number
  readonly isInput: (input: unknown) => boolean
  readonly isThere: (gateway: PeerId) => boolean
  /** Reports an exception from the game's rules, which ends the room. */
  readonly threw: (room: string, thrown: unknown) => void
  readonly counters: { inputsApplied: number; inputsDuplicate: number }
}

export class HostedRoom {
  readonly audience = new Audience()
  readonly journal: RoomJournal
  /** When the room last had a player or spectator. */
  usedAtMs: number
  private readonly buffer = new InputBuffer()
  private readonly substitutes: Substitutes
  private readonly attendance: Attendance
  /** Committed games track absence in real time, because their clock only advances on input. */
  private awaySinceMs = new Map<SeatId, number>()

  constructor(
    private readonly context: RoomContext,
    readonly shard: OwnedShard,
    readonly reign: ReignRef,
    public state: Room.RoomState
  ) {
    const { config, game, nowMs } = context
    this.journal = new RoomJournal(game, shard.shard, reign.epoch)
    this.substitutes = new Substitutes(game)
    this.attendance = {
      config,
      game,
      periodMs: 1_000 / game.tickRate,
      absentSince: new Map(),
      rooms: { restart: null }
    }
    this.usedAtMs = nowMs()
  }

  /** Numbers and applies the events as one step of the shard. */
  order(drafts: ReadonlyArray<Room.Draft>, nowMs = this.context.nowMs()): void {
    const events: Array<Event> = []
    for (const draft of drafts) {
      const event = Room.numbered(draft, this.state)
      const next = Room.fold(this.context.game, this.state, event, this.reign, this.threw)
      if (typeof next === "string") break
      this.state = next
      events.push(event)
      this.journal.push(event)
    }
    this.shard.push(events, this.state, nowMs)
  }

  tick(nowMs: number): void {
    const drafts = this.plan(nowMs)
    if (drafts.length > 0) this.order(drafts, nowMs)
  }

  /** Handles a client request forwarded by a gateway. */
  wish(from: PeerId, message: InputMessage): SeatRefusal | void {
    const { context: { counters, isInput }, buffer, state } = this
    if (message._tag === "take-seat") return message.node === from ? this.seat(message) : undefined
    const record = "seat" in message ? state.seats.find(({ seat }) => seat === message.seat) : undefined
    if (record?.node !== from) return
    const { awaySince, lastInput, seat } = record
    if (message._tag === "inputs" && message.inputs.every(([, input]) => isInput(input))) {
      counters.inputsDuplicate += buffer.offer(seat, lastInput, message.inputs)
    } else if (
      message._tag === "act" && state.match !== null && Match.matters(state.match, seat, message.act, message.ballot)
    ) {
      this.order([{ _tag: "acted", seat, act: message.act, ballot: message.ballot }])
    } else if (message._tag === "quit-seat" && (message.for === "leave" || awaySince === null)) {
      buffer.forget(seat)
      this.order([{ _tag: message.for === "leave" ? "left" : "away", seat }])
    }
  }

  private readonly threw = (thrown: unknown): void => this.context.threw(this.state.room, thrown)

  private seat(taker: Seats.Taker): SeatRefusal | void {
    const { state } = this
    const back = Seats.back(state, taker)
    for (const { seat } of back ?? []) this.buffer.forget(seat)
    const hasBegun = state.match !== null && !Match.isOpen(state.match)
    const drafts = back ??
      (hasBegun ? "started" : Seats.fresh(state, taker, seatsMax(this.context.game, state.options)))
    if (typeof drafts === "string") return drafts
    if (drafts.length > 0) this.order(drafts)
  }

  private plan(nowMs: number): ReadonlyArray<Room.Draft> {
    const { context: { config, counters, game }, state } = this
    try {
      const fault = state.seq % config.digestEvery === 0 ? Room.faultOf(game, state) : null
      if (fault !== null) throw fault.thrown
      const drafts = this.absent(nowMs)
      const inputs = this.substitutes.inputs(state, this.buffer.take(config.inputsPerTick))
      counters.inputsApplied += inputs.length
      if (game.ordering === "tick" || inputs.length > 0) drafts.push({ _tag: "tick", inputs })
      return drafts
    } catch (thrown) {
      this.threw(thrown)
      return [{ _tag: "ended", why: "rules" }]
    }
  }

  /** A player is absent while their gateway is unreachable or is not watching the room. */
  private absent(nowMs: number): Array<Room.Draft> {
    const { context: { config, game, isThere }, attendance, audience, state } = this
    const { absentSince } = attendance
    const isMissing = (node: PeerId) => !audience.watchers.has(node) || !isThere(node)
    for (const node of absentSince.keys()) {
      if (!isMissing(node) || !state.seats.some((one) => one.node === node)) absentSince.delete(node)
    }
    for (const { node } of state.seats) {
      if (isMissing(node) && !absentSince.has(node)) absentSince.set(node, { sinceMs: nowMs, isGone: false })
    }
    const drafts = absences(attendance, state, nowMs)
    if (game.ordering === "tick") return drafts
    const away = state.seats.filter(({ awaySince }) => awaySince !== null)
    this.awaySinceMs = new Map(away.map(({ seat }) => [seat, this.awaySinceMs.get(seat) ?? nowMs]))
    const gone = away.filter(({ seat }) => nowMs - this.awaySinceMs.get(seat)! >= config.seatKeptMs)
    return [
      ...drafts.filter(({ _tag }) => _tag === "away"),
      ...gone.map(({ seat }) => ({ _tag: "left" as const, seat }))
    ]
  }
}
