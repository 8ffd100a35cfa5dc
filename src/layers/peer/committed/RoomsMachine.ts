/**
 * The state machine of one committed log, and the rooms in it that this node's rules may run.
 *
 * Two commands begin the records. The first closes the log to the formats of earlier releases, and the second supplies the
 * rooms that those have left, or none. A leader cannot tell a new log from an old one until it has applied the first.
 */
import { sourceOf } from "../../../core/host/faults/Revision.ts"
import { isSame, mayRun } from "../../../core/host/RulesId.ts"
import * as Fragments from "../../../core/replication/committed/Fragments.ts"
import { RecordedRooms, type RecordObserver } from "../../../core/replication/committed/RecordedRooms.ts"
import { decodeRoom } from "../../../core/replication/committed/RoomBytes.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { load } from "../../../games/Load.ts"
import { LogSnapshot, type Outcome, type Records, verdictFormat } from "../../../protocol/Committed.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import { formatOfBody } from "../../../protocol/StoredFormat.ts"
import { stateGuard } from "../../../protocol/Validation.ts"
import type { StateMachineService } from "../../../services/consensus/StateMachine.ts"
import { openEarlierLog } from "../../../upgrade/CommittedLog.ts"
import { upgradeRoom } from "../../../upgrade/Room.ts"
import { readCommand } from "./Commands.ts"
import type { EarlierLog, EarlierObserver, Origin } from "./EarlierLog.ts"

/** Receives changes to the rooms, synchronously and in order. `applied` is only for those that this node may run. */
export interface RoomsWatcher extends RecordObserver, EarlierObserver {
  /** This node has switched to another log and has not applied any of it yet. */
  readonly begun: () => void
  /** A whole command has been applied. */
  readonly commandApplied: () => void
  /** The room has a new state, which this node may not run. */
  readonly hidden: (room: RoomId) => void
}

export type Notify = (what: (watcher: Required<RoomsWatcher>) => void) => void

/** A small record can stand for a large state. A snapshot after this many bytes of states keeps a restart short. */
const replayBytesMax = 32 * 1024 * 1024

const readSnapshot = bodyReader(LogSnapshot)

const noRooms: RoomsMachine["all"] = { ends: new Map(), reign: null, rooms: new Map() }
const noRecords: Records = { epoch: null, inForce: null, rooms: [], ended: [] }

export class RoomsMachine implements StateMachineService {
  /** Null until both commands have been applied. */
  records: RecordedRooms | null = null
  /** Whether the first of them has been applied. */
  isClosed = false
  hasSkipped = false
  readonly present = new Map<RoomId, RoomState>()
  /** The other rooms, each with its problem, or with null if it only has other rules. */
  readonly blocked = new Map<RoomId, string | null>()
  /** Set only before the records begin, and only if an earlier release has written to the log. */
  private earlier: EarlierLog | null = null
  private incomplete: Fragments.Incomplete = new Map()
  private hasEarlierMoves = false
  private readonly isState: (state: unknown) => boolean

  private readonly observer: RecordObserver & EarlierObserver = {
    applied: (state) => {
      const isShown = this.sort(state)
      this.notify((watcher) => isShown ? watcher.applied(state) : watcher.hidden(state.room))
    },
    reigned: (reign, cause) => {
      this.incomplete.clear()
      this.notify((watcher) => watcher.reigned(reign, cause))
    },
    ruled: () => {
      this.sortAll()
      this.notify((watcher) => watcher.ruled())
    },
    skipped: () => {
      this.hasSkipped = true
      this.notify((watcher) => watcher.skipped())
    },
    restored: () => this.sortAll(),
    ended: (end) => this.notify((watcher) => watcher.ended(end)),
    logged: (before, events, after) => this.notify((watcher) => watcher.logged(before, events, after)),
    judged: (room, node) => this.notify((watcher) => watcher.judged(room, node)),
    answered: (request, outcome) => this.notify((watcher) => watcher.answered(request, outcome)),
    loading: (room, seat) => this.notify((watcher) => watcher.loading(room, seat)),
    wanted: (room) => this.notify((watcher) => watcher.wanted(room))
  }

  constructor(
    private readonly game: AnyGame,
    private readonly own: RulesId,
    private readonly origin: Origin,
    private readonly notify: Notify = () => {}
  ) {
    this.isState = stateGuard(game.State)
  }

  /** All rooms, whatever their rules. */
  get all(): Pick<RecordedRooms, "ends" | "reign" | "rooms"> {
    return this.records ?? this.earlier?.applied ?? noRooms
  }

  get inForce(): RulesId | null {
    return (this.records ?? this.earlier)?.inForce ?? null
  }

  get hasRules(): boolean {
    return this.inForce === null || isSame(this.own, this.inForce)
  }

  /** Why this node cannot tell which rooms the log holds, or null if it can. */
  get problem(): string | null {
    return this.earlier?.problem ?? null
  }

  /** Applies the commands of an earlier release that were put off. */
  catchUp(): void {
    this.earlier?.catchUp()
  }

  /** The rooms with which the records begin. Call it only if there is no `problem`. */
  base(): Records {
    return this.earlier?.converted() ?? noRecords
  }

  apply(bytes: Uint8Array): Uint8Array {
    const outcomes = this.run(bytes)
    this.notify((watcher) => watcher.commandApplied())
    return encodeBody(outcomes, "msgpack")
  }

  hasDeleted(): boolean {
    return false
  }

  wantsSnapshot(): boolean {
    return this.hasEarlierMoves || (this.records?.decodedBytes ?? 0) > replayBytesMax
  }

  snapshot(): Uint8Array {
    const { earlier, isClosed, records } = this
    const content = records?.snapshot()
      ?? { state: earlier?.snapshot() ?? new Uint8Array(), unapplied: earlier?.unapplied ?? [], isClosed }
    if ("state" in content && !isClosed && content.unapplied.length === 0) return content.state
    this.hasEarlierMoves = false
    const snapshot: LogSnapshot = { format: verdictFormat, content, incomplete: [...this.incomplete] }
    return encodeBody(snapshot, "msgpack")
  }

  restore(bytes: Uint8Array): void {
    // The snapshot before the first command is empty.
    if (bytes.length === 0) return
    const { content = { state: bytes, unapplied: [], isClosed: false }, incomplete } = readSnapshot(bytes) ?? {}
    this.incomplete = new Map(incomplete)
    if (!("state" in content)) return this.adopt(content)
    if (this.records !== null) {
      throw new Error("A snapshot of the Raft log cannot be decoded. Upgrade hostless to open it.")
    }
    this.isClosed = content.isClosed
    if (content.state.length > 0) this.openEarlier().restore(content.state, content.unapplied)
  }

  private run(bytes: Uint8Array): ReadonlyArray<Outcome> {
    const command = readCommand(bytes)
    if (!this.isClosed && (command?.format ?? formatOfBody(bytes)) < verdictFormat) {
      return this.openEarlier().apply(bytes)
    }
    // Its node could read it, and so may others. It does not even say which rooms would differ from theirs.
    if (command === null) throw new Error("An entry of the Raft log cannot be decoded. The log was left untouched.")
    this.isClosed = true
    if (command.fragment !== undefined) {
      const whole = Fragments.add(this.incomplete, command.node, command.fragment)
      return whole === null ? [] : this.run(whole)
    }
    if (this.records !== null) return this.records.apply(command)
    if (command.base === undefined) return []
    this.hasEarlierMoves = command.base.epoch !== null
    this.adopt(command.base)
    return []
  }

  private openEarlier(): EarlierLog {
    this.earlier ??= openEarlierLog(this.game, this.origin, this.observer)
    return this.earlier
  }

  private adopt(records: Records): void {
    this.records = new RecordedRooms(records, this.observer, (bytes) => {
      const stored = decodeRoom(bytes)
      return stored && upgradeRoom(stored, this.game, null)
    })
    this.earlier = null
    this.isClosed = true
    this.sortAll()
  }

  private sortAll(): void {
    this.present.clear()
    this.blocked.clear()
    for (const { room } of this.records?.stored.values() ?? this.earlier?.applied.unreadable ?? []) {
      this.blocked.set(room, `Room "${room}" cannot be continued: its stored state cannot be decoded.`)
    }
    for (const state of this.all.rooms.values()) this.sort(state)
    this.notify((watcher) => watcher.restored())
  }

  /** Files the room as present or blocked, and returns whether this node may show it. */
  private sort(state: RoomState): boolean {
    const { blocked, hasRules, present, records } = this
    const { ended, room, why } = state
    const isOwn = hasRules && mayRun(this.own, state) && why !== "undone"
    const isDecided = hasRules && records?.behind.has(room) === false
    const problem = isOwn ? records && this.misfit(state) : isDecided ? records.stored.get(room)?.problem ?? null : null
    const isShown = isOwn && problem === null
    if (ended || !isShown) present.delete(room)
    else present.set(room, state)
    if (ended || isShown) blocked.delete(room)
    else blocked.set(room, problem)
    return isShown
  }

  /** Without a fingerprint, a stricter schema may pass for the same rules. */
  private misfit(state: RoomState): string | null {
    if (this.isState(state.game)) return null
    const loaded = load({ ...this.game, State: sourceOf(this.game)?.State ?? this.game.State }, state)
    return loaded._tag === "blocked"
      ? `Room "${state.room}" cannot be continued with these rules: ${loaded.reason}.`
      : null
  }
}
