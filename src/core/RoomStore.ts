/**
 * A node's rooms: the latest state of each, its recent events for followers that missed some, and the latest state that
 * is safe to show. Synchronous, with no clock and a single owner.
 */
import type { Event, Head, RoomSnapshot } from "../protocol/Event.ts"
import { roomsMax } from "../protocol/Event.ts"
import type { RoomId, Seq } from "../protocol/Ids.ts"
import type { ReignRef } from "../protocol/Reign.ts"
import { setBounded } from "./BoundedMap.ts"
import { RecentEvents } from "./RecentEvents.ts"
import * as Room from "./Room.ts"
import type { RoomState } from "./Room.ts"
import { isWornOut } from "./Wear.ts"

/** The maximum number of states waiting to be shown. Beyond it, the oldest are skipped. */
const unshownMax = 600

interface Entry {
  /** The state after the latest event. */
  state: RoomState
  /** The latest state that clients may see, or null if there is none yet. */
  shown: RoomState | null
  readonly recent: RecentEvents
  readonly unshown: Array<RoomState>
}

export type StoredRoom = Readonly<Omit<Entry, "unshown">>

/** The read-only part of the store. */
export type HeldRooms = Pick<RoomStore, "get" | "head" | "heads" | "ids">

export const headOf = ({ clock, reign, room, seed, seq, why }: RoomState): Head => ({
  room,
  reign,
  seq,
  seed,
  ...(clock > seq && { clock }),
  ...(why !== undefined && { why })
})

/** Whether `end` shows that the room described by `head` has ended. */
export const isEndOf = (end: Head | undefined, head: Head): boolean =>
  end?.ended === true && head.ended !== true && end.seed === head.seed && Room.compareHeads(end, head) >= 0

export class RoomStore {
  private readonly rooms = new Map<RoomId, Entry>()
  /**
   * The heads of ended rooms. They stop a node that missed the end from reviving the room, and let a new room of the
   * same name continue the numbering so that its log counts as newer.
   */
  private readonly ends = new Map<RoomId, Head>()
  /** Cached, because `ids` is called every tick. */
  private sorted: ReadonlyArray<RoomId> | null = null

  /** `remembered` is the number of recent events to keep per room. */
  constructor(readonly rules: Room.AnyRules, readonly remembered = 1200) {}

  /** @deprecated Use `ids().length`. */
  get size(): number {
    return this.rooms.size
  }

  ids(): ReadonlyArray<RoomId> {
    return this.sorted ??= [...this.rooms.keys()].sort()
  }

  get(room: RoomId): StoredRoom | undefined {
    return this.rooms.get(room)
  }

  head(room: RoomId): Head | undefined {
    const entry = this.rooms.get(room)
    return entry === undefined ? this.ends.get(room) : headOf(entry.state)
  }

  /** The heads of all open rooms, followed by those of ended rooms, up to `roomsMax` in total. */
  heads(): ReadonlyArray<Head> {
    const ended = [...this.ends.keys()].filter((room) => !this.rooms.has(room))
    return [...this.ids(), ...ended].slice(0, roomsMax).map((room) => this.head(room)!)
  }

  /**
   * Applies an event, or returns the reason it cannot be applied. `reign` is used if the event opens the room. `apply`
   * returns the state after it.
   */
  append(
    room: RoomId,
    event: Event,
    reign: ReignRef,
    apply: (state: RoomState | null) => RoomState | Room.Refusal | "failed" = (state) =>
      Room.fold(this.rules, state, event, reign, () => {})
  ): RoomState | Room.Refusal | "failed" | "too-many-rooms" {
    const entry = this.rooms.get(room)
    if (entry === undefined && this.rooms.size >= roomsMax) return "too-many-rooms"
    const next = apply(entry?.state ?? null)
    if (typeof next === "string") return next
    if (entry === undefined) {
      if (next.room !== room) return "not-open"
      const recent = new RecentEvents(this.remembered)
      recent.push(event, reign)
      this.sorted = null
      this.rooms.set(room, { state: next, shown: null, recent, unshown: [next] })
    } else {
      entry.state = next
      entry.recent.push(event, next.reign)
      entry.unshown.push(next)
      if (entry.unshown.length > unshownMax) entry.unshown.shift()
    }
    return next
  }

  /** Replaces a room's state with a snapshot. Returns false if there are too many rooms. */
  adopt(snapshot: RoomSnapshot): boolean {
    const entry = this.rooms.get(snapshot.room)
    if (entry === undefined && this.rooms.size >= roomsMax) return false
    const recent = entry?.recent ?? new RecentEvents(this.remembered)
    recent.reset({ seq: snapshot.seq, reign: snapshot.reign })
    this.rooms.set(snapshot.room, { state: snapshot, shown: entry?.shown ?? null, recent, unshown: [snapshot] })
    this.sorted = null
    return true
  }

  /** Lets clients see the room up to `seq`. Returns the newly visible state, or null if there is none. */
  show(room: RoomId, seq: Seq): RoomState | null {
    const entry = this.rooms.get(room)
    const count = 1 + (entry?.unshown.findLastIndex((state) => state.seq <= seq) ?? -1)
    if (entry === undefined || count === 0) return null
    return entry.shown = entry.unshown.splice(0, count).at(-1)!
  }

  /** The last event of an open or ended room. */
  end(room: RoomId): { readonly seq: Seq } | null {
    return this.rooms.get(room)?.state ?? this.ends.get(room) ?? null
  }

  /** Discards a room's state. */
  evict(room: RoomId): void {
    this.rooms.delete(room)
    this.sorted = null
  }

  /** Removes an ended room, keeping only its head. */
  remove(room: RoomId): void {
    const state = this.rooms.get(room)?.state
    this.evict(room)
    if (state !== undefined && !isWornOut(state)) this.conclude(headOf(state))
  }

  /** Records that a room ended at `end`, which is at or beyond its last event here, and discards its state. */
  conclude(end: Head): void {
    const { room } = end
    this.evict(room)
    setBounded(this.ends, room, { ...end, ended: true }, roomsMax)
  }
}
