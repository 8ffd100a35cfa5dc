/**
 * A node's copy of all rooms' logs: the only one who appends to them. What its host orders is numbered and folded here,
 * what another host replicates is folded where it follows; either is counted, and told. Synchronous, without a clock.
 */
import type { EndReason, Event, Head } from "../../protocol/Event.ts"
import type { Epoch, RoomId, Seq } from "../../protocol/Ids.ts"
import type { ReignRef } from "../../protocol/Reign.ts"
import type { LogEvents } from "../../protocol/Replication.ts"
import type { Lost } from "../../protocol/Session.ts"
import * as Room from "../Room.ts"
import { type HeldRooms, RoomStore } from "../RoomStore.ts"
import * as Losses from "./Losses.ts"

/**
 * A room's state that screens may see. `epoch`: of the reign in which its last event was ordered, whoever hosts by now. A screen
 * that comes from a node which was further then takes it for what it is: older.
 */
export interface Shown {
  readonly epoch: Epoch
  readonly state: Room.RoomState
}

export const shownAs = (state: Room.RoomState): Shown => ({ epoch: state.reign.epoch, state })

/** What is told of it, at once. */
export interface Observer {
  /** An event of this reign was folded to this state. */
  readonly folded: (state: Room.RoomState, reign: ReignRef, event: Event) => void
  readonly shown: (state: Room.RoomState) => void
  /** What screens were shown is no part of what is held from now on. */
  readonly lost: (room: RoomId, lost: Lost) => void
  readonly ended: (end: End) => void
}

/** A room ended though people played in it. `fault`: what the rules threw on this node, and at which event. */
export interface End {
  readonly room: RoomId
  readonly why: EndReason
  readonly fault: { readonly event: Event; readonly thrown: unknown } | null
}

/** What came of a host's events: `missing` where they do not follow, `invalid` where the game takes none of them. */
export type Followed = "held" | "missing" | "invalid"

/**
 * Log matching (Raft, section 5.3): whether events go on from what is held. `before`: the state that is held, if any;
 * `after`: the reign that ordered the event before the first of them.
 */
export const matches = (before: Room.RoomState | undefined, first: Event | undefined, after: ReignRef): boolean =>
  before === undefined || first === undefined || first.seq > before.seq + 1
  || Room.contains(before, { reign: after, seq: first.seq - 1 as Seq })

/** What screens are told of an end that this node has not folded: nothing where the room has ended for being empty. */
const toldOf = (why: EndReason | undefined, { seats }: Room.RoomState): EndReason | null =>
  why ?? (seats.length > 0 ? "elsewhere" : null)

/** Why the room that is held has ended, by a snapshot of it, or of the next room of its name; null: it has not, or was empty. */
const endOf = (before: Room.RoomState | null, after: Room.RoomState): EndReason | null => {
  if (before === null || before.ended) return null
  if (Room.follows(after, before)) return after.predecessor?.why ?? null
  return after.seed === before.seed && after.ended ? toldOf(after.why, after) : null
}

export class Folding {
  /** `regressions`: how often a screen's clock went back although nothing was told to be lost. */
  readonly counters = { inputsApplied: 0, regressions: 0, lossesTold: 0 }
  private readonly store: RoomStore
  readonly rooms: HeldRooms
  /** Rooms whose next shown state is another lineage's, so that its clock may go back, as was told. */
  private readonly parted = new Set<RoomId>()

  constructor(
    private readonly game: Room.AnyRules & Losses.Scored,
    /** Whether the game takes it. */
    private readonly isInput: (input: unknown) => boolean,
    private readonly observer: Observer
  ) {
    this.rooms = this.store = new RoomStore(game)
  }

  /** As the host: numbers the events and folds them. Those of them that followed, maybe none. */
  append(room: RoomId, drafts: ReadonlyArray<Room.Draft>, reign: ReignRef): ReadonlyArray<Event> {
    const events: Array<Event> = []
    for (const draft of drafts) {
      const event = Room.numbered(draft, this.store.end(room))
      if (typeof this.fold(room, event, reign) === "string") break
      events.push(event)
    }
    return events
  }

  /** As a peer: folds the next events of a log. */
  follow(reign: ReignRef, { after, events, room }: LogEvents): Followed {
    // What this node holds beyond that may be another log's: folding on would mix the two.
    if (!matches(this.store.get(room)?.state, events[0], after ?? reign)) return "missing"
    for (const event of events) {
      if (event._tag === "tick" && !event.inputs.every(([, , input]) => this.isInput(input))) return "invalid"
      const result = this.fold(room, event, reign)
      if (typeof result === "string" && result !== "old") return "missing"
    }
    return "held"
  }

  /** What this node had folded gives way to a snapshot; where its log is no part of that, screens are told what they lose. */
  adopt(snapshot: Room.RoomState, reign: ReignRef): boolean {
    const { room } = snapshot
    const { shown = null, state: before = null } = this.store.get(room) ?? {}
    // Its end may still wait to be shown, for a journal.
    const isOver = before?.ended === true && before.seed !== snapshot.seed
    if (isOver || (before !== null && Room.follows(snapshot, before))) this.store.remove(room)
    if (!this.store.adopt(snapshot)) return false
    const why = endOf(before, snapshot)
    if (why !== null) this.observer.ended({ room, why, fault: null })
    // What no screen was shown is nobody's loss, nor what a room had that has ended.
    if (
      shown === null || isOver || Room.follows(snapshot, shown) ||
      (shown.seed === snapshot.seed && Room.contains(snapshot, shown))
    ) return true
    this.parted.add(room)
    this.counters.lossesTold++
    this.observer.lost(room, Losses.lost(this.game, shown, snapshot, reign))
    return true
  }

  /** Another node knows that the room has ended, after all that is held of it here. */
  conclude(end: Head): void {
    const state = this.store.get(end.room)?.state
    this.store.conclude(end)
    const why = state?.ended === false ? toldOf(end.why, state) : null
    if (why !== null) this.observer.ended({ room: end.room, why, fault: null })
  }

  /** Nobody here wants the room any more; it goes on elsewhere. */
  forget(room: RoomId): void {
    this.store.remove(room)
  }

  /** Lets screens see a room up to this event. An ended room is forgotten by it. */
  show(room: RoomId, seq: Seq): void {
    const before = this.store.get(room)?.shown ?? null
    const state = this.store.show(room, seq)
    if (state === null) return
    const told = this.parted.delete(room)
    if (before !== null && state.clock < before.clock && !told) this.counters.regressions++
    this.observer.shown(state)
    if (state.ended) this.store.remove(room)
  }

  private fold(room: RoomId, event: Event, reign: ReignRef): ReturnType<RoomStore["append"]> {
    const result = this.store.append(room, event, reign, (thrown) => {
      this.observer.ended({ room, why: "rules", fault: { event, thrown } })
    })
    if (typeof result === "string") return result
    if (event._tag === "ended" && event.why !== undefined) {
      const fault = event.why === "rules" ? Room.faultOf(this.game, result) : null
      this.observer.ended({ room, why: event.why, fault: fault && { event, ...fault } })
    }
    if (event._tag === "tick") this.counters.inputsApplied += event.inputs.length
    this.observer.folded(result, reign, event)
    return result
  }
}
