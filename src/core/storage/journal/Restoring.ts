/**
 * Restores rooms from the files of a write-ahead log. Each room starts from its last state record. Earlier events only go
 * to the archive, and the ticks after it are applied only by the rules that ordered them.
 */
import type { Event } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import type { Run } from "../../data/codec/Logs.ts"
import { attemptEach, Failed, RuleTimeout } from "../../host/faults/TimeLimit.ts"
import { isSame, mayRun, rulesOf } from "../../host/RulesId.ts"
import type { AppliedEntry } from "../../replication/replica/CheckedStates.ts"
import { after, type RecordedGame } from "../../room/Recorded.ts"
import type { RoomState } from "../../room/Room.ts"
import * as Room from "../../room/Room.ts"
import { needsRecord } from "../../room/StateRecords.ts"
import { EventBatch } from "./EventBatch.ts"
import { type Log, recordsIn } from "./LogReader.ts"
import { type Outline, outlineOf, unstored } from "./Outlines.ts"
import { fits, misfitOf, readsBack, type Record, rulesIn } from "./Records.ts"
import { WriteAhead } from "./WriteAhead.ts"

/** A loop in `step` affects every room, and each would delay the start by a whole time limit. */
const patientLoopsMax = 3

/** The host has applied the events of a tried log, so a failure must not end its room. */
const next = (game: Room.AnyRules, state: Room.RoomState, event: Event): Room.RoomState =>
  state.isTried === true ? Room.apply(game, state, event, state.reign) as Room.RoomState : after(game, state, event)

/** Applies stored events again. Rules without a fingerprint may have been edited since. */
export class Reapplying {
  /** What the rules have thrown in each room. */
  readonly failures = new Map<RoomId, unknown>()
  private loops = 0

  /** Applies consecutive events, until the room ends or its rules fail. */
  apply(game: Room.AnyRules, from: Room.RoomState, events: ReadonlyArray<Event>): ReadonlyArray<AppliedEntry> {
    const states = [from]
    const tasks = events.map((event, at) => () => {
      if (states[at]?.ended === false) states[at + 1] = next(game, states[at], event)
    })
    const failed = attemptEach(tasks, this.loops < patientLoopsMax ? "usual" : "brief")
      .find((result) => result instanceof Failed)
    if (failed !== undefined) this.failures.set(from.room, failed.thrown)
    if (failed?.thrown instanceof RuleTimeout) this.loops++
    return states.slice(1).map((state, at) => ({ before: states[at]!, event: events[at]!, state }))
  }
}

/** Reads one room for its replay, for which the version and the Input schema are enough. */
export interface ForReplay {
  readonly room: RoomId
  readonly hasLastTicks: boolean
}

export class Restoring<File extends Log = Log> {
  readonly log = new WriteAhead()
  readonly rules: RulesId
  /** Each room as of its last record, and the file of that record. */
  readonly outlines = new Map<RoomId, Outline & { readonly file: File }>()
  /** The files that are damaged, each with its number of valid records. */
  readonly damaged = new Map<File, number>()
  /** The rooms that stop at an unreadable record, or at an event that does not follow. */
  readonly cut = new Map<RoomId, File>()
  /** The events after each room's last state. */
  private readonly tails = new Map<RoomId, Array<Event>>()
  private readonly reapplying = new Reapplying()

  /** A log has two files if its node stopped during a checkpoint. */
  constructor(
    protected readonly game: RecordedGame,
    readonly files: ReadonlyArray<File>,
    protected readonly replay?: ForReplay
  ) {
    this.rules = rulesOf(game)
    let hasCheckpoint = false
    for (const file of files) {
      if (file.isDamaged) this.damaged.set(file, file.frames.length)
      // A partial checkpoint may hold the end of an earlier room but not the snapshot of its successor of the same name.
      if (file.header === null || (hasCheckpoint && !file.hasCheckpoint)) continue
      hasCheckpoint = file.hasCheckpoint
      this.read(file)
    }
    for (const [room, { file }] of this.outlines) {
      if (this.hasLastTicks(file)) this.applyTail(room)
      const state = this.log.newestOf(room)
      if (state !== undefined) this.log.restore(new EventBatch(this.completed(state, file), true))
    }
  }

  /** What the rules threw in the rooms that could not be brought to their last event. */
  get failures(): ReadonlyMap<RoomId, unknown> {
    return this.reapplying.failures
  }

  /** The rules that can read and apply the file's events, or null. */
  writerOf({ header }: Log): RecordedGame | null {
    const isOwn = header !== null && misfitOf(this.game, header) === null
      && (this.replay !== undefined || isSame(this.rules, rulesIn(header)))
    return isOwn ? this.game : null
  }

  /** Why the state of a room whose last record is in this file is not its latest, or null. */
  gapIn(_file: File): string | null {
    return null
  }

  /** Whether the events after a room's last state in this file are applied. */
  protected hasLastTicks(_file: File): boolean {
    return this.replay?.hasLastTicks !== false
  }

  /** A room's state once its events have been applied. */
  protected completed(state: RoomState, _file: File): RoomState {
    return state
  }

  /** A stored tick had no consequences when it was ordered. If it has some now, the rules have changed without a fingerprint. */
  protected deviates({ before, event, state }: AppliedEntry, _file: File): boolean {
    return needsRecord(before, event, state)
  }

  private read(file: File): void {
    let count = 0
    for (const record of recordsIn(file, this.writerOf(file), this.replay?.room)) {
      if (record === null) return void this.damaged.set(file, count)
      this.add(record, file)
      count++
    }
  }

  private add(record: Record, file: File): void {
    if (record._tag === "snapshot") this.addState(record.state, file)
    if (record._tag === "runs") record.runs.forEach((run) => this.addRun(run, file))
    if (record._tag === "end") {
      this.supersede(record.head.room)
      this.log.restore(record.head)
    }
    if (record._tag === "unreadable") {
      const { room, outline = this.outlines.get(room) ?? unstored(room) } = record
      this.outlines.set(room, { ...outline, file })
      this.cut.set(room, file)
    }
  }

  protected addState(state: RoomState, file: File): void {
    const { room, seed, seq } = state
    const events = this.supersede(room)
    const before = this.log.newestOf(room)
    const follows = before?.seed === seed && events.at(-1)?.seq === seq
    this.log.restore(follows ? EventBatch.between(before, events, state) : new EventBatch(state, true))
    this.outlines.set(room, { ...outlineOf(state), file })
    if (!state.ended) this.tails.set(room, [])
  }

  /** Forgets the room's previous record, and returns the events since. */
  protected supersede(room: RoomId): ReadonlyArray<Event> {
    const events = this.tails.get(room) ?? []
    for (const known of [this.tails, this.outlines, this.cut, this.reapplying.failures]) known.delete(room)
    return events
  }

  protected addRun({ events, room }: Run, file: File): void {
    if (room !== (this.replay?.room ?? room)) return
    const tail = this.tails.get(room)
    const seq = events[0]!.seq - 1
    if (tail && !this.cut.has(room) && (tail.at(-1) ?? this.log.newestOf(room))?.seq === seq) tail.push(...events)
    else this.cut.set(room, file)
  }

  protected applyTail(room: RoomId): void {
    const { log } = this
    const from = log.newestOf(room)
    const events = this.tails.get(room) ?? []
    const { file } = this.outlines.get(room)!
    this.tails.delete(room)
    const game = events.length === 0 ? null : this.writerOf(file)
    if (from === undefined || game === null || !fits(game, from)) return
    if (!mayRun(game === this.game ? this.rules : rulesOf(game), from)) return
    try {
      for (const entry of this.reapplying.apply(game, from, events)) {
        if (this.deviates(entry, file)) break
        const batch = new EventBatch(entry.before, false)
        batch.push(entry.event, entry.state)
        log.restore(batch)
      }
    } catch {
      // The state cannot be hashed, for example because it is nested too deeply.
      this.cut.set(room, file)
    }
    const last = log.newestOf(room)
    if (last === undefined || last.isTried === true || readsBack(game, last)) return
    // Hosts of earlier releases logged inputs that lead to a state which can be neither stored nor sent.
    log.restore(new EventBatch(from, true))
    this.cut.set(room, file)
  }
}
