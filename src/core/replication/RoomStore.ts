/**
 * A node's rooms: the latest state of each, its recent events for followers that missed some, and the latest state that
 * is safe to show. Synchronous, with no clock and a single owner.
 */
import type { Event, Head, RoomSnapshot } from "../../protocol/Event.ts"
import { roomsMax } from "../../protocol/Event.ts"
import type { RoomId, Seq } from "../../protocol/Ids.ts"
import type { ReignRef } from "../../protocol/Reign.ts"
import { setBounded } from "../data/BoundedMap.ts"
import { violated } from "../data/Violated.ts"
import { invariants as inputInvariants } from "../host/InputBuffer.ts"
import { LiveRoom } from "../host/LiveRoom.ts"
import type { RoomState } from "../room/Room.ts"
import * as Room from "../room/Room.ts"
import { isWornOut } from "../room/Wear.ts"
import { ChangedRooms, type Tracker } from "./ChangedRooms.ts"
import { RecentEvents } from "./RecentEvents.ts"

/** The maximum number of states waiting to be shown. Beyond it, the oldest are skipped. */
const unshownMax = 600

export interface StoredRoom {
  /** The state after the latest event. */
  readonly state: RoomState
  /** The latest state that clients may see, or null if there is none yet. */
  readonly shown: RoomState | null
  readonly recent: RecentEvents
}

/** A room with its log. */
class LoggedRoom extends LiveRoom implements StoredRoom {
  /** After a snapshot has replaced the log, this may be from the other history, and even ahead of `state`. */
  shown: RoomState | null = null
  /**
   * The states that clients have not seen, oldest first. They are consecutive, end with `state` and number at most
   * `unshownMax`. The list is empty only if `state` itself is shown.
   */
  private unshown: Array<RoomState> = []

  /** `recent` always ends at `state`. */
  constructor(state: RoomState, readonly recent: RecentEvents) {
    super(state)
  }

  append(event: Event, next: RoomState, reign: ReignRef): void {
    this.state = next
    this.recent.push(event, reign)
    if (this.unshown.push(next) > unshownMax) this.unshown.shift()
  }

  replace(snapshot: RoomState): void {
    this.state = snapshot
    this.recent.reset({ seq: snapshot.seq, reign: snapshot.reign })
    this.unshown = [snapshot]
  }

  show(seq: Seq): RoomState | null {
    const { unshown } = this
    let count = unshown.length
    while (count > 0 && unshown[count - 1]!.seq > seq) count--
    if (count === 0) return null
    this.shown = count === 1 ? unshown.shift()! : unshown.splice(0, count).at(-1)!
    return this.shown
  }
}

/** The read-only part of the store. */
export type HeldRooms = Pick<RoomStore, "get" | "head" | "heads" | "ids">

/** A store's room as its host sees it. `StoredRoom` is the part that other programs may rely on. */
export const liveIn = (rooms: HeldRooms, room: RoomId): LiveRoom | undefined =>
  rooms.get(room) as LoggedRoom | undefined

/** See `RoomStore.changes`. */
export const trackerOf = (rooms: HeldRooms): Tracker => (rooms as Partial<RoomStore>).changes?.track() ?? (() => null)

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
  /** Marks a room whenever its latest state changes. */
  readonly changes: ChangedRooms = new ChangedRooms()
  /** The most rooms that it holds. */
  limit: number = roomsMax
  /** Each room is held under the name in its state. */
  private readonly rooms = new Map<RoomId, LoggedRoom>()
  /**
   * The heads of ended rooms. They stop a node that missed the end from reviving the room, and let a new room of the
   * same name continue the numbering so that its log counts as newer.
   */
  private readonly ends = new Map<RoomId, Head>()
  /** The keys of `rooms`, or null after they have changed. Cached, because `ids` is called every tick. */
  private sorted: ReadonlyArray<RoomId> | null = null

  /** `remembered` is the number of recent events to keep per room. */
  constructor(readonly rules: Room.AnyRules, readonly remembered = 1200) {}

  ids(): ReadonlyArray<RoomId> {
    this.sorted ??= [...this.rooms.keys()].sort()
    return this.sorted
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
   * Applies an event, or returns the reason it cannot be applied. `reign` is used if the event opens the room. `after`
   * is the state that follows, or computes it.
   */
  append(
    room: RoomId,
    event: Event,
    reign: ReignRef,
    after: RoomState | ((state: RoomState | null) => RoomState | Room.Refusal | "failed") = (state) =>
      Room.applyUntried(this.rules, state, event, reign, () => {})
  ): RoomState | Room.Refusal | "failed" | "too-many-rooms" {
    const entry = this.rooms.get(room)
    if (entry === undefined && this.rooms.size >= this.limit) return "too-many-rooms"
    const next = typeof after === "function" ? after(entry?.state ?? null) : after
    if (typeof next === "string") return next
    if (entry !== undefined) entry.append(event, next, next.reign)
    else if (next.room === room) this.add(next).append(event, next, reign)
    else return "not-open"
    this.changes.mark(room)
    return next
  }

  /** Replaces a room's state with a snapshot. Returns false if there are too many rooms. */
  adopt(snapshot: RoomSnapshot): boolean {
    const entry = this.rooms.get(snapshot.room)
    if (entry === undefined && this.rooms.size >= this.limit) return false
    const room = entry ?? this.add(snapshot)
    room.replace(snapshot)
    this.changes.mark(room.id)
    return true
  }

  private add(state: RoomState): LoggedRoom {
    const room = new LoggedRoom(state, new RecentEvents(this.remembered))
    this.rooms.set(room.id, room)
    this.sorted = null
    return room
  }

  /** Lets clients see the room up to `seq`. Returns the newly visible state, or null if there is none. */
  show(room: RoomId, seq: Seq): RoomState | null {
    return this.rooms.get(room)?.show(seq) ?? null
  }

  /** The last event of an open or ended room. */
  end(room: RoomId): { readonly seq: Seq } | null {
    return this.rooms.get(room)?.state ?? this.ends.get(room) ?? null
  }

  /** Discards a room's state. */
  evict(room: RoomId): void {
    this.rooms.delete(room)
    this.changes.mark(room)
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

/** Describes each violated invariant of the store, and of the inputs that wait in its rooms. */
export const invariants = (rooms: HeldRooms): ReadonlyArray<string> =>
  rooms.ids().flatMap((id) => {
    const room = rooms.get(id) as LoggedRoom | undefined
    if (room === undefined) return ["every listed room is held"]
    const { inputs, recent, state } = room
    const unshown = room["unshown"]
    return [
      ...violated({
        "a room is held under its own name": state.room === id,
        "the recent events end at the latest state": recent.after(state)?.length === 0,
        "the unshown states are consecutive, and end with the latest": unshown.every(({ seq }, at) =>
          seq === state.seq - (unshown.length - 1 - at)
        ),
        "at most unshownMax states wait to be shown": unshown.length <= unshownMax,
        "the latest state is shown or waits to be": unshown.length > 0 || room.shown === state
      }),
      ...inputInvariants(inputs)
    ]
  })
