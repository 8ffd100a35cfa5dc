/**
 * The write-ahead log of all rooms as a data structure: the changes waiting to be written, those being written, and the
 * contents of the next checkpoint. One log for all rooms needs only one write and one sync per tick. Synchronous, with
 * no clock or disk.
 */
import { type Event, type Head, roomsMax } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { setBounded } from "../BoundedMap.ts"
import type { Run } from "../codec/Logs.ts"
import { eventsWeightMax } from "../codec/Weight.ts"
import type { RoomState } from "../Room.ts"
import { headOf } from "../RoomStore.ts"
import { isWornOut } from "../Wear.ts"
import { needsSync } from "./Durability.ts"
import { EventBatch } from "./EventBatch.ts"
import { Reapplying } from "./Reapplying.ts"
import type { RecordedGame } from "./Recorded.ts"
import type { Record } from "./Records.ts"

type Changes = Map<RoomId, Array<EventBatch | Head>>

/**
 * How many stretches per room may wait for the disk, and for the archive. Beyond that, events are dropped and leave a
 * gap.
 */
const waitingMax = 4
const unarchivedMax = 64

/** All rooms at one point of the log. */
export interface Held {
  readonly rooms: ReadonlyArray<RoomState>
  readonly ends: ReadonlyArray<Head>
}

/** Ends come first, because a room may have the name of one that has ended. */
export const recordsOf = ({ ends, rooms }: Held): ReadonlyArray<Record> => [
  ...ends.map((head): Record => ({ _tag: "end", head })),
  ...rooms.map((state): Record => ({ _tag: "snapshot", state }))
]

export class WriteAhead {
  /** Events dropped because the disk was too slow. A snapshot replaces them. */
  shed = 0
  /** Whether the waiting changes include one that must survive a power cut (see `Durability`). @internal */
  isSyncDue = false
  private readonly newest = new Map<RoomId, RoomState>()
  private waiting: Changes = new Map()
  private onItsWay: Changes | null = null
  /** The rooms as of the last `take`. */
  private readonly rooms = new Map<RoomId, RoomState>()
  private readonly ends = new Map<RoomId, Head>()
  /** Rooms that leave the log once their waiting changes have been taken. */
  private readonly released = new Set<RoomId>()
  private unarchived = new Map<RoomId, Array<EventBatch>>()
  private readonly reapplying = new Reapplying()

  /** What the rules threw in the rooms that `replay` could not bring to their last event. */
  get failures(): ReadonlyMap<RoomId, unknown> {
    return this.reapplying.failures
  }

  get hasWaiting(): boolean {
    return this.waiting.size > 0
  }

  /**
   * Adds the room's next event and the resulting state. Without an event, `state` is a snapshot that replaces the room.
   */
  append(state: RoomState, event: Event | null): void {
    const before = this.newest.get(state.room)
    this.isSyncDue ||= event === null || before === undefined || needsSync(before, event, state)
    if (before === undefined) this.released.delete(state.room)
    if (state.ended) this.newest.delete(state.room)
    else this.newest.set(state.room, state)
    const changes = this.changesOf(state.room)
    if (event === null || before === undefined) changes.push(new EventBatch(state, true))
    else {
      let last = changes.at(-1)
      if (!(last instanceof EventBatch && last.takes(1))) changes.push(last = new EventBatch(before, false))
      last.push(event, state)
    }
    if (changes.length <= waitingMax) return
    for (const change of changes.splice(0, Infinity, new EventBatch(state, true))) {
      if (change instanceof EventBatch) this.shed += change.length
    }
  }

  newestOf(room: RoomId): RoomState | undefined {
    return this.newest.get(room)
  }

  /** Marks the room's history as about to be replaced by a snapshot of the same match. */
  undo(room: RoomId): void {
    const state = this.newest.get(room)
    if (state === undefined) return
    const changes = this.changesOf(room)
    let last = changes.at(-1)
    if (!(last instanceof EventBatch)) changes.push(last = new EventBatch(state, false))
    last.isUndone = true
  }

  /** Records that the room ended while this node was disconnected. */
  conclude(end: Head): void {
    this.isSyncDue = true
    this.newest.delete(end.room)
    this.changesOf(end.room).push(end)
  }

  /** Leaves the room out of later checkpoints. */
  release(room: RoomId): void {
    this.newest.delete(room)
    if (this.waiting.has(room)) this.released.add(room)
    else this.rooms.delete(room)
  }

  /** The seq up to which the room's log is written, or Infinity if all of it is. */
  keptUpTo(room: RoomId): number {
    return Math.min(keptBefore(this.onItsWay?.get(room)), keptBefore(this.waiting.get(room)))
  }

  /** Returns the records of all waiting changes, which count as in flight until `kept` is called. */
  take(): ReadonlyArray<Record> {
    const records: Array<Record> = []
    let runs: Array<Run> | null = null
    let weight = 0
    for (const [room, changes] of this.waiting) {
      for (const change of changes) {
        const isStretch = change instanceof EventBatch
        if (!isStretch || change.isNew) {
          records.push(isStretch ? { _tag: "snapshot", state: change.from } : { _tag: "end", head: change })
          runs = null
        }
        if (isStretch && change.length > 0) {
          weight += change.weight
          if (runs === null || weight > eventsWeightMax) {
            records.push({ _tag: "runs", runs: runs = [] })
            weight = change.weight
          }
          runs.push({ room, events: change.events })
        }
        if (isStretch) this.advance(change)
        else this.end(change)
      }
      if (this.released.delete(room)) this.rooms.delete(room)
    }
    this.onItsWay = this.waiting
    this.waiting = new Map()
    this.isSyncDue = false
    return records
  }

  kept(): void {
    this.onItsWay = null
  }

  get held(): Held {
    return { rooms: [...this.rooms.values()], ends: [...this.ends.values()] }
  }

  /**
   * Returns records that summarise everything taken so far, and the stretches since the last checkpoint, grouped by
   * room.
   */
  checkpoint(): { readonly records: ReadonlyArray<Record>; readonly stretches: ReadonlyArray<EventBatch> } {
    const stretches = [...this.unarchived.values()].flat()
    this.unarchived = new Map()
    return { stretches, records: [...recordsOf(this.held), { _tag: "checkpoint" }] }
  }

  /**
   * Applies a file's records as if they had just been written, and returns the rooms that it had to cut short. A room
   * stops at an unreadable record or at an event that does not follow, until its next snapshot. `only` limits it to one
   * room.
   */
  replay(game: RecordedGame, records: ReadonlyArray<Record>, only?: RoomId): ReadonlySet<RoomId> {
    const cut = new Set<RoomId>()
    const stop = (room: RoomId): void => {
      cut.add(room)
      this.newest.delete(room)
    }
    for (const record of records) {
      if (record._tag === "snapshot") this.append(record.state, null)
      if (record._tag === "end") this.conclude(record.head)
      if (record._tag === "unreadable") stop(record.room)
      if (record._tag === "snapshot" || record._tag === "end") {
        this.reapplying.failures.delete(record._tag === "end" ? record.head.room : record.state.room)
      }
      const runs = record._tag === "runs" ? record.runs.filter(({ room }) => room === (only ?? room)) : []
      for (const { events, room, states } of this.reapplying.apply(game, runs, (one) => this.newest.get(one))) {
        if (!this.appendAll(events, states)) stop(room)
      }
      this.take()
      this.kept()
    }
    for (const [room, state] of this.rooms) this.newest.set(room, state)
    return cut
  }

  private appendAll(events: ReadonlyArray<Event>, states: ReadonlyArray<RoomState>): boolean {
    try {
      states.forEach((state, at) => this.append(state, events[at]!))
      return states.length === events.length
    } catch {
      // The state cannot be hashed, for example because it is nested too deeply.
      return false
    }
  }

  private changesOf(room: RoomId): Array<EventBatch | Head> {
    let changes = this.waiting.get(room)
    if (changes === undefined) this.waiting.set(room, changes = [])
    return changes
  }

  private advance(batch: EventBatch): void {
    const { to } = batch
    const all = this.unarchived.get(to.room)
    if (all === undefined) this.unarchived.set(to.room, [batch])
    else if (!all.at(-1)!.absorbs(batch) && all.push(batch) > unarchivedMax) all.shift()
    if (!to.ended) this.rooms.set(to.room, to)
    else if (isWornOut(to)) this.rooms.delete(to.room)
    else this.end(headOf(to))
  }

  private end(head: Head): void {
    this.rooms.delete(head.room)
    setBounded(this.ends, head.room, head, roomsMax)
  }
}

const keptBefore = (changes: ReadonlyArray<EventBatch | Head> | undefined): number => {
  let seq = Infinity
  for (const change of changes ?? []) {
    seq = change instanceof EventBatch && !change.isNew
      ? Math.min(seq, change.from.seq)
      : 0
  }
  return seq
}
