/**
 * A node's copy of all rooms' logs, and their only writer. It numbers and applies the events that this node orders as
 * host, applies those that another host replicates, and reports both to an observer. Synchronous, with no clock.
 */
import type { EndReason, Event, Head } from "../../../protocol/Event.ts"
import type { Epoch, RoomId, Seq } from "../../../protocol/Ids.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import type { LogEvents } from "../../../protocol/Replication.ts"
import type { Lost } from "../../../protocol/Session.ts"
import { Applier } from "../../host/faults/Applier.ts"
import * as Room from "../../room/Room.ts"
import { indexOfSeat } from "../../room/Seats.ts"
import { type HeldRooms, RoomStore } from "../RoomStore.ts"
import * as Losses from "./Losses.ts"

/**
 * A room's state that clients may see. `epoch` is that of the reign that ordered its last event, not of the current
 * host, so a client that comes from a node that was further ahead recognises it as older.
 */
export interface Shown {
  readonly epoch: Epoch
  readonly state: Room.RoomState
}

export const shownAs = (state: Room.RoomState): Shown => ({ epoch: state.reign.epoch, state })

/** Called synchronously. */
export interface Observer {
  /** An event of this reign was applied and produced this state. */
  readonly applied: (state: Room.RoomState, reign: ReignRef, event: Event) => void
  readonly shown: (state: Room.RoomState) => void
  /** Play that clients were shown has been undone. They last saw `shown`. */
  readonly lost: (room: RoomId, lost: Lost, shown: Room.RoomState) => void
  /** `last` is the room as this node last had it. */
  readonly ended: (end: End, last?: Room.RoomState | null) => void
}

/** A room ended while it had players. `fault` is what the rules threw on this node, and at which event. */
export interface End {
  readonly room: RoomId
  readonly why: EndReason
  readonly fault: { readonly event: Event; readonly thrown: unknown } | null
}

/**
 * The result of applying a host's events: `missing` if they do not continue the log, `invalid` if the game rejects an
 * input, `failed` if the rules fail on this node alone, or are not those that ordered them.
 */
export type Followed = "held" | "missing" | "invalid" | "failed"

/**
 * Log matching (Raft, section 5.3): whether the events continue the local log. `before` is the local state, if any, and
 * `after` is the reign that ordered the event before the first one.
 */
const matches = (before: Room.RoomState | undefined, first: Event | undefined, after: ReignRef): boolean =>
  before === undefined || first === undefined || first.seq > before.seq + 1
  || Room.contains(before, { reign: after, seq: first.seq - 1 as Seq })

/**
 * The reason to give clients for an end that this node did not apply itself. Null if the room ended because it was
 * empty, or has only made way for a new room.
 */
const toldOf = (why: EndReason | undefined, { seats }: Room.RoomState): EndReason | null =>
  why === "undone" ? null : why ?? (seats.length > 0 ? "elsewhere" : null)

/**
 * Why the local room has ended, judging by a snapshot of it or of its successor. Null if it has not ended, or was
 * empty.
 */
const endOf = (before: Room.RoomState | null, after: Room.RoomState): EndReason | null => {
  if (before === null || before.ended) return null
  if (Room.follows(after, before)) return toldOf(after.predecessor?.why, before)
  return after.seed === before.seed && after.ended ? toldOf(after.why, after) : null
}

const inputsBetween = (before: Room.RoomState, { seats }: Room.RoomState): number =>
  seats === before.seats ? 0 : seats.reduce(
    (sum, { lastInput, seat }) => sum + lastInput - (before.seats[indexOfSeat(before.seats, seat)]?.lastInput ?? 0),
    0
  )

export class LogApplier {
  /** `regressions` counts how often a client's clock went back without a reported loss. */
  readonly counters = { inputsApplied: 0, regressions: 0, lossesTold: 0 }
  private readonly store: RoomStore
  readonly rooms: HeldRooms
  /** Rooms whose next shown state is from another lineage. The loss was reported, so their clock may go back. */
  private readonly parted = new Set<RoomId>()
  /** Their clients hear of the end after the last view, which confirms the move that has closed the room. */
  private readonly closedByRules = new Set<RoomId>()

  constructor(
    private readonly game: Room.AnyRules & Losses.Scored,
    /** Whether the game's schema accepts the input. */
    private readonly isInput: (input: unknown) => boolean,
    private readonly observer: Observer,
    private readonly applier: Applier = new Applier(game),
    /** Any other room is only held. */
    readonly mayRun: (state: Pick<Room.RoomState, "rules" | "stranded">) => boolean = () => true
  ) {
    this.rooms = this.store = new RoomStore(game)
  }

  /** The most rooms that it holds. */
  get limit(): number {
    return this.store.limit
  }

  set limit(count: number) {
    this.store.limit = count
  }

  /** As the host, numbers and applies the events. Returns those that could be applied, possibly none. `states` are their results, if known. */
  append(
    room: RoomId,
    drafts: ReadonlyArray<Room.Draft>,
    reign: ReignRef,
    states?: ReadonlyArray<Room.RoomState>
  ): ReadonlyArray<Event> {
    const events: Array<Event> = []
    for (const draft of drafts) {
      const end = this.store.end(room)
      // A trial has numbered its events already.
      const event = "seq" in draft && draft.seq === (end?.seq ?? 0) + 1 ? draft as Event : Room.numbered(draft, end)
      if (typeof this.applyEntry(room, event, reign, states?.[events.length]) === "string") break
      events.push(event)
    }
    return events
  }

  /** Call it with all logs of a message before following them. */
  prepare(logs: ReadonlyArray<LogEvents>): void {
    this.applier.prepare(logs, (room) => this.runnable(room))
  }

  /** The room's latest state, unless it belongs to other rules. */
  runnable(room: RoomId): Room.RoomState | null {
    const state = this.store.get(room)?.state
    return state !== undefined && this.mayRun(state) ? state : null
  }

  /** As a follower, applies the next events of a log. */
  follow(reign: ReignRef, { after, events, room }: LogEvents): Followed {
    // The local log may have diverged, and continuing would mix two histories.
    if (!matches(this.store.get(room)?.state, events[0], after ?? reign)) return "missing"
    for (const event of events) {
      const log = this.store.get(room)?.state ?? (event._tag === "opened" ? event : null)
      if (log !== null && event._tag !== "ended" && !this.mayRun(log)) return "failed"
      if (event._tag === "tick" && !event.inputs.every(([, , input]) => this.isInput(input))) return "invalid"
      const result = this.applyEntry(room, event, reign)
      if (result === "failed") return result
      if (typeof result === "string" && result !== "old") return "missing"
    }
    return "held"
  }

  /** Continues the local room `before` with the result of later events of the same reign, without applying them. */
  advance(before: Room.RoomState, state: Room.RoomState): void {
    const { room, why } = state
    this.store.adopt(state)
    this.counters.inputsApplied += inputsBetween(before, state)
    if (before.why !== undefined || why === undefined || why === "undone") return
    if (why === "closed") this.closedByRules.add(room)
    else this.observer.ended({ room, why, fault: null }, state)
  }

  /** Replaces the local room with a snapshot. If that undoes shown play, the loss is reported to clients. */
  adopt(snapshot: Room.RoomState, reign: ReignRef): boolean {
    const { room } = snapshot
    const { shown = null, state: before = null } = this.store.get(room) ?? {}
    // The room's end may not have been shown yet, because it waits for the journal.
    const isOver = before?.ended === true && before.seed !== snapshot.seed
    if (isOver || (before !== null && Room.follows(snapshot, before))) this.store.remove(room)
    // Clients leave a node that cannot show their room, and compare their own positions when they return.
    if (shown !== null && !this.mayRun(snapshot)) this.store.evict(room)
    if (!this.store.adopt(snapshot)) return false
    const why = endOf(before, snapshot)
    if (why !== null) this.observer.ended({ room, why, fault: null }, before)
    const isContradicted = before !== null && Losses.hasOtherRequests(snapshot, before)
    // Events that no client saw are no loss, and neither are those of a room that has ended.
    if (shown === null || isOver || !this.mayRun(snapshot)) return true
    if (!(isContradicted || Losses.undoes(snapshot, shown))) return true
    this.parted.add(room)
    this.counters.lossesTold++
    this.observer.lost(room, Losses.lost(this.game, shown, snapshot, reign, isContradicted), shown)
    return true
  }

  /** Ends a room that another node knows to have ended after the last local event. */
  conclude(end: Head): void {
    const state = this.store.get(end.room)?.state
    this.store.conclude(end)
    const why = state?.ended === false ? toldOf(end.why, state) : null
    if (why !== null) this.observer.ended({ room: end.room, why, fault: null }, state)
  }

  /** Drops a room that no local client needs. It continues elsewhere. */
  forget(room: RoomId): void {
    this.store.remove(room)
  }

  /** Drops a room that has not ended, and may be adopted again. */
  evict(room: RoomId): void {
    this.store.evict(room)
  }

  /** Lets clients see a room up to this event. A room is dropped once its end has been shown. */
  show(room: RoomId, seq: Seq): void {
    const stored = this.store.get(room)
    if (stored !== undefined && (!this.mayRun(stored.state) || stored.state.why === "undone")) {
      if (stored.state.ended && seq >= stored.state.seq) this.store.remove(room)
      return
    }
    const before = stored?.shown ?? null
    const state = this.store.show(room, seq)
    if (state === null) return
    const told = this.parted.size > 0 && this.parted.delete(room)
    if (before !== null && state.clock < before.clock && !told) this.counters.regressions++
    this.observer.shown(state)
    if (state.why === "closed" && this.closedByRules.delete(room)) {
      this.observer.ended({ room, why: "closed", fault: null }, state)
    }
    if (state.ended) this.store.remove(room)
  }

  private applyEntry(
    room: RoomId,
    event: Event,
    reign: ReignRef,
    known?: Room.RoomState
  ): ReturnType<RoomStore["append"]> {
    const wasOpen = this.store.get(room)?.state.why === undefined
    const result = this.store.append(room, event, reign, known ?? this.applying(room, event, reign))
    if (typeof result === "string") return result
    if (event._tag === "ended" && event.why !== undefined && event.why !== "undone") {
      const fault = event.why === "rules" && result.isTried !== true ? Room.faultOf(this.game, result) : null
      this.observer.ended({ room, why: event.why, fault: fault && { event, ...fault } }, result)
    }
    if (wasOpen && result.why === "closed" && event._tag !== "ended") this.closedByRules.add(room)
    if (event._tag === "tick") this.counters.inputsApplied += event.inputs.length
    this.observer.applied(result, reign, event)
    return result
  }

  private applying(room: RoomId, event: Event, reign: ReignRef) {
    const threw = (thrown: unknown): void => this.observer.ended({ room, why: "rules", fault: { event, thrown } })
    return (state: Room.RoomState | null): ReturnType<Applier["apply"]> =>
      this.applier.apply(state, event, reign, threw)
  }
}
