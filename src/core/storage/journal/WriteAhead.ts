/**
 * The write-ahead log of all rooms as a data structure: the changes waiting to be written, those being written, and the
 * contents of the next checkpoint. One log for all rooms needs only one write and one sync per tick. Synchronous, with
 * no clock or disk.
 */
import { type Event, type Head, roomsMax } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { setBounded } from "../../data/BoundedMap.ts"
import type { Run } from "../../data/codec/Logs.ts"
import { eventsWeightMax } from "../../data/codec/Weight.ts"
import { isAscending, violated } from "../../data/Violated.ts"
import { headOf } from "../../replication/RoomStore.ts"
import { isPlainTick, needsSync } from "../../room/Durability.ts"
import type { RoomState } from "../../room/Room.ts"
import { needsRecord, recordLagMaxMs } from "../../room/StateRecords.ts"
import { isWornOut } from "../../room/Wear.ts"
import { EventBatch } from "./EventBatch.ts"
import type { Record } from "./Records.ts"

/** The records of one write to the log. The events of many rooms share a record. */
class PendingWrite {
  readonly records: Array<Record> = []
  private runs: Array<Run> | null = null
  private weight = 0

  add(record: Record): void {
    this.records.push(record)
    this.runs = null
  }

  addEvents({ events, to, weight }: EventBatch): void {
    this.weight += weight
    if (this.runs === null || this.weight > eventsWeightMax) {
      this.runs = []
      this.records.push({ _tag: "runs", runs: this.runs })
      this.weight = weight
    }
    this.runs.push({ room: to.room, events })
  }
}

type Changes = Map<RoomId, Array<EventBatch | Head>>

/**
 * How many stretches per room may wait for the disk, and for the archive. Beyond that, events are dropped and leave a
 * gap.
 */
const waitingMax = 4
const unarchivedMax = 64
/** Leaves time for the write. */
const recordAfterMs = recordLagMaxMs - 100

/** All rooms at one point of the log. */
export interface Held {
  readonly rooms: ReadonlyArray<RoomState>
  readonly ends: ReadonlyArray<Head>
}

/** Ends come first, because a room may have the name of one that has ended. */
const recordsOf = ({ ends, rooms }: Held): ReadonlyArray<Record> => [
  ...ends.map((head): Record => ({ _tag: "end", head })),
  ...rooms.map((state): Record => ({ _tag: "snapshot", state }))
]

export class WriteAhead {
  /** Events dropped because the disk was too slow. A snapshot replaces them. */
  shed = 0
  /** The rooms with a waiting change that must survive a power cut (see `Durability`). All are in `waiting`. */
  readonly roomsToSync = new Set<RoomId>()
  /** Whether the waiting changes are more than one batch of plain ticks for each room. False if none wait. */
  isWriteDue = false
  /** The state of each open room after its last change, whether or not that is written. None has ended. */
  private readonly newest = new Map<RoomId, RoomState>()
  /**
   * The changes since the last `take`, oldest first. A batch begins where the one before it ends, unless it begins with a
   * snapshot. An open room's last batch ends with its state in `newest`.
   */
  private waiting: Changes = new Map()
  /** The changes of the last `take`, until they are `kept`. */
  private onItsWay: Changes | null = null
  /**
   * The open rooms as of the last `take`, which the next checkpoint holds. A room without waiting changes is here exactly
   * if it is in `newest`.
   */
  private readonly rooms = new Map<RoomId, RoomState>()
  private readonly ends = new Map<RoomId, Head>()
  /** Rooms that leave the log once their waiting changes have been taken. All are in `waiting`. */
  private readonly released = new Set<RoomId>()
  /** Each room's batches since the last checkpoint, at most `unarchivedMax`. */
  private unarchived = new Map<RoomId, Array<EventBatch>>()
  /** The rooms whose taken events are ahead of their last state record, in ascending order of `sinceMs`. */
  private readonly unrecorded = new Map<RoomId, { readonly sinceMs: number; state: RoomState }>()

  /** When `take` has a state record to return even without a change. */
  get recordDueAtMs(): number {
    return (this.unrecorded.values().next().value?.sinceMs ?? Infinity) + recordAfterMs
  }

  get waitingRooms(): Iterable<RoomId> {
    return this.waiting.keys()
  }

  get hasWaiting(): boolean {
    return this.waiting.size > 0
  }

  /**
   * Adds the room's next event and the resulting state. Without an event, `state` is a snapshot that replaces the room.
   */
  append(state: RoomState, event: Event | null): void {
    const before = this.newest.get(state.room)
    if (event === null || before === undefined || needsSync(before, event, state)) this.roomsToSync.add(state.room)
    if (before === undefined) this.released.delete(state.room)
    if (state.ended) this.newest.delete(state.room)
    else this.newest.set(state.room, state)
    const changes = this.changesOf(state.room)
    let last = changes.at(-1)
    if (event === null || before === undefined) {
      if (last instanceof EventBatch && last.isReplaceable) changes.pop()
      changes.push(new EventBatch(state, true))
    } else {
      if (!(last instanceof EventBatch && last.takes(1))) {
        last = new EventBatch(before, false)
        changes.push(last)
      }
      last.push(event, state)
      last.needsRecord ||= needsRecord(before, event, state)
      last.hasMoves ||= !isPlainTick(before, event, state)
    }
    this.isWriteDue ||= changes.length > 1 || hasMoves(changes[0]!)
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
    if (!(last instanceof EventBatch)) {
      last = new EventBatch(state, false)
      changes.push(last)
    }
    last.isUndone = true
  }

  /** Records that the room ended while this node was disconnected. */
  conclude(end: Head): void {
    this.roomsToSync.add(end.room)
    this.isWriteDue = true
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

  /** The same, but plain ticks count as written. */
  movesKeptUpTo(room: RoomId): number {
    const first = this.onItsWay?.get(room)
    const next = this.waiting.get(room)
    return Math.min(keptBefore(first?.filter(hasMoves)), keptBefore(next?.filter(hasMoves)))
  }

  /**
   * Returns the records of all waiting changes, which count as in flight until `kept` is called. Encode them at once, and
   * write them atomically. Without a time, every room's events end with a state record.
   */
  take(nowMs: number = Infinity): ReadonlyArray<Record> {
    const write = new PendingWrite()
    const due: Array<RoomId> = []
    for (const [room, changes] of this.waiting) {
      for (const change of changes) if (this.takeChange(write, room, change, nowMs)) due.push(room)
      if (this.released.delete(room)) this.rooms.delete(room)
    }
    for (const room of due) this.record(write, room)
    for (const [room, { sinceMs }] of this.unrecorded) {
      if (nowMs < sinceMs + recordAfterMs) break
      this.record(write, room)
    }
    this.onItsWay = this.waiting
    this.waiting = new Map()
    this.roomsToSync.clear()
    this.isWriteDue = false
    return write.records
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

  /** Adds a change that is on the disk already. */
  restore(change: EventBatch | Head): void {
    const { room } = change instanceof EventBatch ? change.to : change
    if (change instanceof EventBatch) this.advance(change)
    else this.end(change)
    if (this.rooms.has(room)) this.newest.set(room, this.rooms.get(room)!)
    else this.newest.delete(room)
  }

  /** Takes over a room that another log has restored, with its events for the archive. */
  adopt(other: WriteAhead, room: RoomId): void {
    for (const batch of other.unarchived.get(room) ?? []) this.restore(batch)
    if (!other.rooms.has(room)) this.restore(other.ends.get(room)!)
  }

  /**
   * Returns whether the write must end with a record of the room. That includes any write with an earlier state, which the
   * rules may have changed in place since.
   */
  private takeChange(write: PendingWrite, room: RoomId, change: EventBatch | Head, nowMs: number): boolean {
    if (!(change instanceof EventBatch)) {
      this.record(write, room)
      write.add({ _tag: "end", head: change })
      this.end(change)
      return false
    }
    // Each of the archive's stretches ends with a record, so that recovery can rebuild it without the rules.
    const hasRecorded = !this.advance(change) && this.record(write, room)
    if (change.isNew) write.add({ _tag: "snapshot", state: change.from })
    if (change.length === 0) return false
    write.addEvents(change)
    const known = this.unrecorded.get(room)
    if (known === undefined) this.unrecorded.set(room, { sinceMs: nowMs, state: change.to })
    else known.state = change.to
    return change.needsRecord || change.isNew || hasRecorded
  }

  private record(write: PendingWrite, room: RoomId): boolean {
    const state = this.unrecorded.get(room)?.state
    if (state !== undefined) write.add({ _tag: "snapshot", state })
    return this.unrecorded.delete(room)
  }

  private changesOf(room: RoomId): Array<EventBatch | Head> {
    let changes = this.waiting.get(room)
    if (changes === undefined) {
      changes = []
      this.waiting.set(room, changes)
    }
    return changes
  }

  /** Returns whether the batch has extended the room's last stretch. */
  private advance(batch: EventBatch): boolean {
    const { to } = batch
    let all = this.unarchived.get(to.room)
    if (all === undefined) {
      all = []
      this.unarchived.set(to.room, all)
    }
    if (batch.isNew && all.at(-1)?.isReplaceable) all.pop()
    const isAbsorbed = all.at(-1)?.absorbs(batch) === true
    if (!isAbsorbed && all.push(batch) > unarchivedMax) all.shift()
    if (!to.ended) this.rooms.set(to.room, to)
    else if (isWornOut(to)) this.rooms.delete(to.room)
    else this.end(headOf(to))
    return isAbsorbed
  }

  private end(head: Head): void {
    this.rooms.delete(head.room)
    setBounded(this.ends, head.room, head, roomsMax)
  }
}

const hasMoves = (change: EventBatch | Head): boolean =>
  !(change instanceof EventBatch) || change.isNew || change.hasMoves

const keptBefore = (changes: ReadonlyArray<EventBatch | Head> | undefined): number => {
  let seq = Infinity
  for (const change of changes ?? []) {
    seq = change instanceof EventBatch && !change.isNew
      ? Math.min(seq, change.from.seq)
      : 0
  }
  return seq
}

/** Whether each batch begins where the one before it ends, unless it begins with a snapshot. */
const areContiguous = (changes: ReadonlyArray<EventBatch | Head>): boolean =>
  changes.every((change, at) => {
    if (at === 0 || !(change instanceof EventBatch) || change.isNew) return true
    const before = changes[at - 1]
    return before instanceof EventBatch && before.to.seq === change.from.seq
  })

/** Describes each violated invariant. */
export const invariants = (log: WriteAhead): ReadonlyArray<string> => {
  const waiting = log["waiting"]
  const newest = log["newest"]
  const rooms = log["rooms"]
  const isWaiting = (room: RoomId): boolean => waiting.has(room)
  return violated({
    "a room's waiting events have no gap": [...waiting.values()].every(areContiguous),
    "a room's waiting changes end with its newest state": [...newest].every(([room, state]) => {
      const last = waiting.get(room)?.at(-1)
      return !isWaiting(room) || (last instanceof EventBatch && last.to === state)
    }),
    "a room without waiting changes is in the next checkpoint exactly if it is open": [
      ...newest.keys(),
      ...rooms.keys()
    ]
      .every((room) => isWaiting(room) || newest.has(room) === rooms.has(room)),
    "no ended room is kept as an open one": [...newest.values(), ...rooms.values()].every(({ ended }) => !ended),
    "only a room with waiting changes awaits a sync or its release": [...log.roomsToSync, ...log["released"]].every(
      isWaiting
    ),
    "a write is due only while changes wait": !log.isWriteDue || log.hasWaiting,
    "the rooms that need a state record are in order of age": isAscending(
      Array.from(log["unrecorded"].values(), ({ sinceMs }) => sinceMs)
    ),
    "at most unarchivedMax batches of a room wait for the archive": [...log["unarchived"].values()]
      .every(({ length }) => length <= unarchivedMax)
  })
}
