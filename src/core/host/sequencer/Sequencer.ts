/**
 * Turns requests and the passage of time into events, for rooms that one machine orders: the host of a mesh or of
 * servers, or a runner. Synchronous, with no clock or I/O. Its driver checks epochs, then numbers, applies and
 * replicates the events. A committed log has no such machine, so `CommittedRooms` calls the same functions directly.
 */
import type { AppliedInput } from "../../../protocol/Event.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { InputMessage, SeatInputs } from "../../../protocol/Input.ts"
import type { RoomChange } from "../../../protocol/RoomChange.ts"
import type { Outages } from "../../../protocol/RoomTime.ts"
import { guard } from "../../../protocol/Validation.ts"
import { postponed } from "../../room/Outages.ts"
import * as Outbox from "../../room/Outbox.ts"
import * as Pauses from "../../room/Pauses.ts"
import { phaseOf } from "../../room/Phase.ts"
import { isLeftBehind } from "../../room/queue/Parties.ts"
import type * as Room from "../../room/Room.ts"
import { indexOfSeat } from "../../room/Seats.ts"
import { mayIdle } from "../../room/Stepless.ts"
import * as Changes from "../backend/Changes.ts"
import { answering, busy, type Plan, rejected, type Vacancy } from "../backend/Plan.ts"
import { playStopped } from "../backend/PlayStop.ts"
import type { RuleRunner } from "../faults/RuleRunner.ts"
import type { LiveRoom } from "../LiveRoom.ts"
import { Absences, type AbsenceTimes, type AttendedRules } from "./Absences.ts"
import * as Boundary from "./Boundary.ts"
import { IdleRooms } from "./IdleRooms.ts"
import * as Inputs from "./Inputs.ts"
import { hasPlayers, isExpired } from "./Lifecycle.ts"
import { type AwayMs, decide, type Decision, type Request, seatingBy } from "./Requests.ts"
import * as Sleep from "./Sleep.ts"
import { type PlayedByBots, Substitutes } from "./Substitutes.ts"
import type { TickSchedule } from "./TickSchedule.ts"
import { dueInTicks, progressBeforeDeadlineMs } from "./Timers.ts"

export interface SequencedGame
  extends Omit<AttendedRules, "bot">, Omit<PlayedByBots, keyof Room.AnyRules>, Pick<Inputs.Timed, "prediction">
{}

export interface SequencerSettings extends AbsenceTimes {
  /** The most inputs of one seat in one tick. */
  readonly inputsPerTick: number
}

/** What a runner knows of the times in which nobody could play. */
export interface OutageSource {
  /** Whether the room's timers have to wait now. */
  readonly holds: (state: Room.RoomState) => boolean
  readonly past: () => Outages
}

/** Without an `OutageSource`, a longer gap in a room with players is an outage, and a shorter one a failover. */
const gapMinMs = 2 * progressBeforeDeadlineMs

type FaultRequest = Extract<InputMessage, { readonly _tag: "halt" | "restart" }>

type TickRequest = Extract<InputMessage, { readonly _tag: "keep-ticking" }>

const none: ReadonlyArray<Room.Draft> = []

const stranded = rejected("suspended", "The room's state does not fit these rules. Deploy rules that can migrate it.")

const paused = rejected("conflict", "The room is paused in the inspector.")

const stopped = rejected("busy", playStopped)

const guards = new WeakMap<SequencedGame, (input: unknown) => boolean>()

export class Sequencer {
  readonly absences: Absences
  /** Null if the game needs every tick. */
  readonly idle: IdleRooms | null
  private readonly substitutes: Substitutes
  private readonly isInput: (input: unknown) => boolean

  constructor(
    private readonly game: SequencedGame,
    private readonly settings: SequencerSettings,
    /** Milliseconds since 1970. */
    private readonly wallMs: () => number,
    private readonly ruleRunner: RuleRunner,
    readonly counters: Inputs.InputCounters = { inputsDuplicate: 0, inputsInvalid: 0 },
    isResting: IdleRooms["isResting"] = null,
    schedule?: TickSchedule,
    private readonly outages: OutageSource | null = null
  ) {
    this.absences = new Absences(game, settings)
    this.isInput = guards.get(game) ?? guards.set(game, guard(game.Input)).get(game)!
    this.idle = mayIdle(game) || isResting !== null ? new IdleRooms(game, isResting, schedule) : null
    this.substitutes = new Substitutes(game)
  }

  /**
   * Buffers a seat's inputs until their tick. They must come from the node that serves the seat, unless the previous
   * host `isForwarding` those that it had not applied.
   */
  offer(
    room: LiveRoom,
    from: PeerId,
    { inputs, seat, ticks }: Pick<typeof SeatInputs.Type, "inputs" | "seat" | "ticks">,
    isForwarding = false
  ): void {
    const { state } = room
    const record = state.seats[indexOfSeat(state.seats, seat)]
    if (record === undefined || (record.node !== from && !isForwarding)) return
    const { counters, game } = this
    const valid = Inputs.valid(inputs, game.Input, counters)
    // A committed game ticks only for inputs, so one that waited for a tick would wait for ever.
    const due = game.prediction && game.ordering !== "committed"
      ? valid.map((_, index) => Inputs.tickOf(game, state.clock, ticks?.[index]))
      : undefined
    counters.inputsDuplicate += room.inputs.offer(seat, record.lastInput, valid, due)
    this.idle?.check(state)
  }

  /** The events that bring the room's time up to date, if it needs any. Call it when a room wakes. */
  catchUp(state: Room.RoomState): ReadonlyArray<Room.Draft> {
    return this.afterSkipped(state, this.timed(state))
  }

  /** The event for the time that has passed without ticks, whether ordered or skipped. */
  private timed(state: Room.RoomState, ticksToCome = 0): ReadonlyArray<Room.Draft> {
    const { dated, time } = state
    const hasDate = this.game.ordering !== "committed"
    if ((time === undefined && !hasDate) || !phaseOf(state).plays || this.ruleRunner.isHeld(state)) return none
    if (this.isHeld(state)) return none
    const periodMs = 1_000 / this.game.tickRate
    const atMs = this.wallMs() - ticksToCome * periodMs
    const dateMs = Math.max(0, Math.round(atMs))
    const dueMs = atMs - (1 + (this.idle?.skipped(state) ?? 0)) * periodMs
    if (time === undefined) {
      const counted = { originMs: dated?.dateMs ?? null, elapsedMs: (state.clock - (dated?.clock ?? 0)) * periodMs }
      return Sleep.isBehind(counted, dueMs) ? [{ _tag: "timed", atMs: dateMs, dateMs }] : none
    }
    const countsPauses = Pauses.areCounted(this.game)
    const change = countsPauses !== (time.pauses !== undefined) && { countsPauses }
    const firstDate = hasDate && dated === undefined && { dateMs }
    const outages = this.outagesOf(state, dateMs, dueMs)
    const isBehind = outages !== null || Sleep.isBehind(time, dueMs)
    if (!isBehind && !change && !firstDate) return none
    const loggedMs = isBehind ? dateMs : Math.max(0, Math.floor(time.originMs! + time.elapsedMs))
    return [{ _tag: "timed", atMs: loggedMs, ...change, ...firstDate, ...outages && { outages } }]
  }

  /** The outages since the room's last event, or null if they affect none of its timers. */
  private outagesOf(state: Room.RoomState, nowMs: number, dueMs: number): Outages | null {
    const { deadlineMs, elapsedMs, originMs } = state.time!
    // A room that 0.6.0 or earlier has stored could not ask for `keepsDate`.
    if (deadlineMs === null || originMs === null || state.dated === undefined) return null
    if (this.outages === null) return dueMs - originMs - elapsedMs > gapMinMs && hasPlayers(state) ? [[0, nowMs]] : null
    const recent = this.outages.past().filter(([, untilMs]) => untilMs > originMs + elapsedMs)
    if (recent.length === 0 || postponed(this.game, state, recent, nowMs) === state) return null
    // An idle room's ticks were counted during the outage too.
    this.idle?.forget(state)
    return recent
  }

  private isHeld(state: Room.RoomState): boolean {
    return state.time?.deadlineMs != null && this.outages?.holds(state) === true
  }

  /** Decides on a request. The driver must append the events immediately. */
  request(room: LiveRoom, from: PeerId, request: Request | FaultRequest | TickRequest): Decision {
    const { state } = room
    if (request._tag === "keep-ticking") {
      this.idle?.keepTicking(state)
      return none
    }
    const decision = this.decided(room, from, request)
    if (typeof decision === "string") return decision
    if (request._tag === "quit-seat" && this.outages !== null && (this.isHeld(state) || this.timed(state).length > 0)) {
      this.idle?.forget(state)
    }
    // In a room without timers, a new date causes nothing that the request would have to wait for.
    const date = state.time === undefined && decision.length > 0 ? this.timed(state) : none
    return this.afterSkipped(state, date.length === 0 ? decision : [...date, ...decision])
  }

  private afterSkipped(state: Room.RoomState, drafts: ReadonlyArray<Room.Draft>): ReadonlyArray<Room.Draft> {
    return this.idle === null || drafts.length === 0 ? drafts : [...this.idle.catchUp(state), ...drafts]
  }

  private decided({ inputs, state }: LiveRoom, from: PeerId, request: Request | FaultRequest): Decision {
    if (state.sealed !== undefined || this.ruleRunner.stop.isOn) return []
    if (request._tag === "quit-seat" && request.for === "load") {
      this.absences.pageLoads.note(state, request.seat)
      return []
    }
    if (request._tag === "halt") return this.ruleRunner.onHalt(state, request)
    if (request._tag === "restart") return this.ruleRunner.onRestart(state, request)
    if ((this.ruleRunner.isHeld(state) || this.isHeld(state)) && request._tag !== "quit-seat") return []
    if (request._tag === "actions" && this.ruleRunner.effectShares.isUsedUp(state, request)) return []
    // The first move after a deploy must not be refused because it has arrived before the retry.
    const retry = state.suspended !== undefined && request._tag === "actions" ? this.ruleRunner.due(state) : []
    if (retry.length > 0) return retry
    // A deadline that has passed comes before a move. The client repeats its request, unless it is leaving.
    const timed = state.time?.originMs == null || request._tag === "quit-seat" ? [] : this.timed(state)
    if (timed.length > 0) return timed
    const normal = Boundary.request(request, this.game)
    const awayMs: AwayMs = (record) => this.absences.awayMs(state, record, this.idle?.skipped(state) ?? 0)
    const decision = normal === null ? [] : decide(this.game, state, from, normal, seatingBy(awayMs))
    for (const draft of typeof decision === "string" ? [] : decision) {
      if (draft._tag === "back") this.absences.heardFrom(from)
      // The seat's next client numbers its own inputs from the last applied one.
      if (draft._tag === "back" || draft._tag === "away" || draft._tag === "left") inputs.forget(draft.seat)
    }
    return decision
  }

  /** Decides on a backend's change to a room that is awake, or to a name that no room has. */
  change(target: Room.RoomState | Vacancy, change: RoomChange): Plan {
    const { game, ruleRunner } = this
    const state = "seeds" in target ? null : target
    if (ruleRunner.stop.isOn) return answering(stopped)
    if (state?.paused !== undefined) return answering(paused)
    if (state?.stranded !== undefined) return answering(stranded)
    if (state !== null && (state.sealed !== undefined || ruleRunner.isHeld(state) || this.isHeld(state))) {
      return answering(busy)
    }
    if (state?.ended === false) {
      // As with an action, the retry after a deploy and a deadline that has passed come first.
      const first = state.suspended !== undefined && change._tag !== "resume"
        ? ruleRunner.due(state)
        : this.afterSkipped(state, this.timed(state))
      if (first.length > 0) {
        return { drafts: first, answer: (verdict) => verdict?.events.length || verdict?.failures.length ? null : busy }
      }
    }
    const decided = Changes.decide(game, target, change, ruleRunner.policy().atMs)
    // The next tick ends the room, and the copy from before its expiry would lack the change.
    const isExpiring = state !== null && !state.ended && isExpired(game, state)
    if (isExpiring && (!("_tag" in decided) || change._tag === "resume")) return answering(busy)
    return "_tag" in decided
      ? answering(decided)
      : {
        drafts: state === null ? decided : this.afterSkipped(state, decided),
        answer: (verdict) => Changes.answerOf(decided, verdict)
      }
  }

  /** Takes the place of `tick` if it returns true, which lets a driver save its own work for an idle room. */
  skips(state: Room.RoomState): boolean {
    return this.idle !== null && !this.absences.isMissingAny(state) && this.idle.skips(state)
  }

  /** Call after a tick, to leave an idle room out of the next ones. */
  rest(state: Room.RoomState): void {
    if (!this.absences.isMissingAny(state)) this.idle?.rest(state)
  }

  /** The room's next tick and the events before it. An idle room has none, nor has a committed game without inputs. */
  tick(room: LiveRoom, nowMs: number, keepsSeats = false, takesInputs = true): ReadonlyArray<Room.Draft> {
    const { state } = room
    if (this.skips(state)) return none
    const drafts = this.ticked(room, nowMs, keepsSeats, takesInputs)
    if (this.idle === null) return drafts
    const due = this.idle.ordersAll
      ? 1
      : dueInTicks(this.game, state, this.absences.periods(state), this.outages === null)
    // A seat that is kept beyond its time has no timer.
    const isSeatHeld = room.soleNode === null && (keepsSeats || this.absences.holdsAny(state))
    const events = this.idle.tick(state, drafts, due, hasPlayers(state) && !isSeatHeld)
    if (!takesInputs || this.substitutes.playIn(state)) this.idle.check(state)
    return events
  }

  private ticked(room: LiveRoom, nowMs: number, keepsSeats: boolean, takesInputs: boolean): ReadonlyArray<Room.Draft> {
    const { state } = room
    if (!room.phase.ticks || Outbox.isFull(state)) return none
    if (state.paused !== undefined) {
      return [...this.absences.due(room, nowMs, true), { _tag: "tick", inputs: this.nextInputs(room) }]
    }
    const due = this.ruleRunner.due(state)
    if (due.length > 0) return due
    if (this.ruleRunner.isHeld(state) || this.isHeld(state)) return none
    let rule = "absence"
    try {
      const timed = this.timed(state, 1)
      const drafts = timed.length > 0 ? timed : this.absences.due(room, nowMs, keepsSeats)
      if (drafts.length === 0 && isExpired(this.game, state)) return [{ _tag: "ended", why: "expired" }]
      if (drafts.length === 0 && isLeftBehind(this.game, state)) return [{ _tag: "ended" }]
      const given = takesInputs ? this.nextInputs(room) : []
      rule = "bot"
      if (this.game.ordering !== "committed") {
        const tick = this.substitutes.tick(room, given)
        return drafts.length === 0 ? tick : [...drafts, ...tick]
      }
      const inputs = Inputs.committable(state, null, given, this.isInput)
      // The inputs come first, because they were given while their seats were still present.
      return inputs.length === 0 ? drafts : [{ _tag: "tick", inputs }, ...drafts]
    } catch (thrown) {
      return this.ruleRunner.halt(state, rule, thrown)
    }
  }

  private nextInputs({ inputs, state }: LiveRoom): ReadonlyArray<AppliedInput> {
    return inputs.take(this.settings.inputsPerTick, undefined, state.clock + 1)
  }
}
