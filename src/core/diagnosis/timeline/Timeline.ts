/**
 * A recording that can grow, be cut short and be read at any event. It keeps some of the states that really occurred, so the
 * past stays the same when the rules are edited, and computes the others from the nearest one. Synchronous.
 */
import type { Receipt } from "../../../protocol/Action.ts"
import type { Seq } from "../../../protocol/Ids.ts"
import type { RecordedFailure, Recording } from "../../../protocol/Recording.ts"
import { weightOf, weightOfEvent } from "../../data/codec/Weight.ts"
import { firstDifferences } from "../../data/StateHash.ts"
import { Cursor, type Position, type ReplayedRules } from "../../host/recording/Cursor.ts"
import { withFailed } from "../../room/Actions.ts"
import type { Event, RoomState } from "../../room/Room.ts"

export type Failure = NonNullable<Position["failure"]>

/** An hour of a game with 60 ticks per second weighs about a quarter of this. */
const eventsWeightMax = 32 * 2 ** 20
const kept = { everyTicks: 64, countMax: 2_048, weightMax: 64 * 2 ** 20 }

export const refusalsOf = ({ receipts }: RoomState, event: Event): Receipt["refusals"] =>
  event._tag === "actions" ? receipts?.kept.find(({ sender }) => sender === event.batch?.sender)?.refusals ?? [] : []

export class Timeline {
  /** The failure that follows the last event. */
  failure: RecordedFailure | null
  /** Known for the events whose results this timeline has seen. */
  readonly refusals = new Map<number, Receipt["refusals"]>()
  private readonly head: Omit<Recording, "events" | "failure" | "from">
  private from: RoomState | null
  private events: Array<Event>
  private weight = 0
  /** In order. */
  private states: Array<RoomState> = []
  /** The states after the last two events that were appended. */
  private newest: ReadonlyArray<RoomState> = []

  /** The recording must have a state or an event. */
  constructor(private readonly rules: ReplayedRules, { events, failure, from, ...head }: Recording) {
    this.head = head
    this.from = from
    this.events = [...events]
    this.failure = failure
  }

  get first(): number {
    return (this.from ?? this.events[0]!).seq
  }

  get last(): number {
    return (this.events.at(-1) ?? this.from!).seq
  }

  eventAt(at: number): Event | undefined {
    return this.events[this.countAt(at) - 1]
  }

  /** The latest known state up to this event. */
  nearest(at: number): RoomState | null {
    return this.newest.find(({ seq }) => seq === at) ?? this.states.findLast(({ seq }) => seq <= at) ?? this.from
  }

  /** Brings `nearest(at)` closer by up to `countMax` events, and no further than the next batch of actions. */
  advance(at: number, countMax: number): Failure | null {
    const from = this.nearest(at)
    const start = from === null ? 0 : this.countAt(from.seq)
    const some = this.events.slice(start, Math.min(start + countMax, this.countAt(at)))
    const events = some.slice(0, some.findIndex(({ _tag }) => _tag === "actions") + 1 || undefined)
    const { count, failure, state } = this.cursor(from, events.map(this.sifted)).at(Infinity)
    if (count > 0) this.keep(state!, events[count - 1]!.seq)
    return failure
  }

  /** Runs events, and then possibly a failed one, from any state. */
  cursor(from: RoomState | null, events: ReadonlyArray<Event>, failure: RecordedFailure | null = null): Cursor {
    return new Cursor(this.rules, { ...this.head, from, events, failure })
  }

  /** Records the state after an event. */
  keep(state: RoomState, at: number): void {
    const event = this.eventAt(at)
    if (event?._tag === "actions" && !this.refusals.has(at)) this.refusals.set(at, refusalsOf(state, event))
    const { length } = this.states
    if (length % 16 === 0 && (length >= kept.countMax || length * weightOf(state.game) > kept.weightMax)) {
      this.states = this.states.filter((_, index) => index % 2 === 1)
    }
    const index = this.states.findLastIndex(({ seq }) => seq < at) + 1
    this.states.splice(index, this.states[index]?.seq === at ? 1 : 0, { ...state, seq: at as Seq })
  }

  append(event: Event, state: RoomState): void {
    const seq = this.last + 1 as Seq
    const before = this.newest.at(-1)
    this.events.push({ ...event, seq })
    this.failure = null
    this.newest = [...this.newest.slice(-1), { ...state, seq }]
    if (event._tag !== "tick" && before !== undefined) this.keep(before, before.seq)
    if (event._tag !== "tick" || seq % kept.everyTicks === 0) this.keep(state, seq)
    this.weight += weightOfEvent(event)
    if (this.weight > eventsWeightMax) this.halve()
  }

  /** Takes over what has been computed for an earlier recording, if this one merely continues it. */
  inherit({ events, from, refusals, states }: Timeline): void {
    if (firstDifferences([from, events], [this.from, this.events.slice(0, events.length)], 1).length > 0) return
    this.states = [...states]
    for (const [at, reasons] of refusals) this.refusals.set(at, reasons)
  }

  /** A copy that computes every state with the present rules. */
  withoutStates(): Timeline {
    return new Timeline(this.rules, this.recording())
  }

  /** Discards the events after `at`. */
  cut(at: number): void {
    if (at >= this.last) return
    this.failure = null
    this.retain(this.events.slice(0, this.countAt(at)))
  }

  /** The events after `from` and up to `at`. Refused actions are marked, so that other rules cannot accept them. */
  recording(at: number = this.last, from: RoomState | null = this.from): Recording {
    const events = this.events.slice(from === null ? 0 : this.countAt(from.seq), this.countAt(at)).map(this.sifted)
    return { ...this.head, from, events, failure: at === this.last ? this.failure : null }
  }

  /** The first known state in the later half of the events after `at`. */
  halfway(at: number): RoomState | undefined {
    return this.states.find(({ seq }) => seq > (at + this.last) / 2)
  }

  private halve(): void {
    const from = this.halfway(this.first)
    if (from === undefined) return
    const events = this.events.slice(this.countAt(from.seq))
    this.from = from
    this.retain(events)
  }

  private retain(events: Array<Event>): void {
    this.events = events
    this.weight = events.reduce((sum, event) => sum + weightOfEvent(event), 0)
    const isWithin = (at: number): boolean => at >= this.first && at <= this.last
    this.states = this.states.filter(({ seq }) => isWithin(seq))
    this.newest = this.newest.filter(({ seq }) => isWithin(seq))
    for (const at of this.refusals.keys()) if (!isWithin(at)) this.refusals.delete(at)
  }

  private countAt(at: number): number {
    return at - this.first + (this.from === null ? 1 : 0)
  }

  private readonly sifted = (event: Event): Event =>
    event._tag !== "actions" ? event : (this.refusals.get(event.seq) ?? []).reduce(
      (sum, [index]) => sum.failed?.some(([at]) => at === index) ? sum : withFailed(sum, index),
      event
    )
}
