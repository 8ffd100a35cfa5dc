/** Writes a journal's log to its disk, and knows how much of it clients may see. After a failure it stops, and keeps trying. */
import { Cause, Deferred, Effect, type Mailbox, Schedule } from "effect"
import type { WriteAhead } from "../../../core/storage/journal/WriteAhead.ts"
import type { Cut } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { Trouble } from "../../../protocol/Journal.ts"
import { apart, background, repeatedly } from "../../../services/node/Supervisor.ts"
import type { DiskReports } from "../../../services/storage/DiskHealth.ts"
import type { JournalError } from "../../../services/storage/Journal.ts"
import { inOrder } from "../../network/queues/HandleEach.ts"
import { retry } from "../../network/queues/Retry.ts"
import { BackgroundSync, deferredMax, type Limits } from "./BackgroundSync.ts"
import { type Disk, wholeName } from "./Disk.ts"
import type * as LogFiles from "./LogFiles.ts"
import type { Pacing } from "./TickDeferral.ts"

const recordSlackMs = 50
const checkpointEveryMs = 10_000
/** How long a stopping node waits for its last write. */
const lastWriteMs = 2_000
/** A write or sync that takes longer marks the disk as slow, and plain ticks stop waiting for it. */
const slowAfterMs = 250
/** One that is still running after this many checks is reported as a problem. Checks do not count a stall of the process. */
const overdueChecks = 4
const checkEveryMs = 500

/** A node that shuts down waits only briefly for its disk. */
const lastWrite = <E>(write: Effect.Effect<unknown, E>, place: string): Effect.Effect<unknown> =>
  apart(Effect.catchTag(
    Effect.timeout(Effect.exit(write), lastWriteMs),
    "TimeoutException",
    () => Effect.logWarning(`The disk of the journal in ${place} did not respond, so this stop counts as a crash.`)
  ))
/** How often a journal that has stopped tries to resume. */
const retryEveryMs = 2_000

export type Task = Effect.Effect<unknown, JournalError>

/** Repeats each task in a fiber of its own. When one fails, the others are interrupted. */
const untilOneFails = Effect.fnUntraced(function*(tasks: ReadonlyArray<Task>) {
  const failure = yield* Deferred.make<never, JournalError>()
  for (const task of tasks) yield* background("journal task", Effect.intoDeferred(repeatedly(task), failure))
  return yield* Deferred.await(failure)
}, Effect.scoped)

/** Wakes the writer for the state record of a room that has come to rest. While rooms tick, their writes come first. */
const recordWhenDue = (log: WriteAhead, nowMs: () => number, unrecorded: Effect.Latch, work: Effect.Latch): Task =>
  Effect.suspend(() => {
    const leftMs = log.recordDueAtMs - nowMs()
    if (leftMs <= 0) work.unsafeOpen()
    if (leftMs > 0 && leftMs < Infinity) return Effect.sleep(leftMs + recordSlackMs)
    unrecorded.unsafeClose()
    return Effect.void
  })

/** Reports the write or sync that began at `sinceMs` if it is overdue. It sleeps until `busy` opens. */
const reportOverdue = (health: DiskReports, place: string, busy: Effect.Latch, sinceMs: () => number | null): Task =>
  busy.whenOpen(Effect.gen(function*() {
    const watched = sinceMs()
    if (watched === null) return yield* busy.close
    for (let checks = 0; sinceMs() === watched; checks++) {
      if (checks === overdueChecks) yield* health.report("journal", `the disk of ${place} is not responding`)
      yield* Effect.sleep(checkEveryMs)
    }
    yield* health.report("journal", null)
  }))

const whileStopped = {
  majority: "Play continues only while a majority of the members can save it.",
  waits: "Moves wait until they can be saved.",
  unsaved: "Play continues but is not saved."
}

const stoppedBy = (reason: string, play: keyof typeof whileStopped): Trouble => ({
  what: "stopped",
  detail: `The journal has stopped: ${reason}. ${whileStopped[play]} `
    + "The journal resumes by itself once the disk can be written to."
})

const slowDisk = (place: string, shed: number): Trouble => ({
  what: "slow",
  detail: `The disk of ${place} is slow; ${shed > 0 ? `${shed} events were dropped` : "play is saved late"}.`
})

type Deferrable = Effect.Effect<unknown>

export interface Dependencies {
  readonly disk: Disk
  readonly files: ReturnType<typeof LogFiles.make>
  readonly log: WriteAhead
  /** Checks the log's invariants, in tests and simulations. */
  readonly checkLog: () => void
  readonly sync: "100ms" | "actions" | "ack" | "off"
  readonly quorum: boolean
  readonly health: DiskReports | null
  /** See `wholeName`. */
  readonly isWhole: boolean
  /** Opens when there is something to write. */
  readonly work: Effect.Latch
  readonly pacing: Pacing
  /** The rest of a checkpoint, which runs beside later writes. */
  readonly tasks: Mailbox.Mailbox<Task>
  readonly nowMs: () => number
}

export class JournalWriter {
  /** They run whenever clients may see more. */
  readonly watchers: Array<Deferrable> = []
  /** Whether this node has applied an event, or follows a host by state records. It never becomes false again. */
  hasApplied = false
  /** Asks for a checkpoint with the next write. Only a write that begins a checkpoint clears it. */
  isUrgent = false
  private readonly ifStopped: keyof typeof whileStopped
  private readonly syncer: BackgroundSync
  private readonly unrecorded = Effect.unsafeMakeLatch(false)
  private readonly busy = Effect.unsafeMakeLatch(false)
  /** The effects that wait for the write in flight. They were all deferred before those in `next`, and run first. */
  private first: Array<Deferrable> = []
  /** The effects that wait for the next write. While the journal has stopped, all that still wait are here. */
  private next: Array<Deferrable> = []
  /**
   * The moves in the write that is in flight, or that has failed. They are passed to `syncer` or synced before this is
   * emptied, so that no client sees a move that is written but not yet synced.
   */
  private writing: Limits = []
  /** Null unless a write or the start of a checkpoint is in flight. There is at most one, and none while `stopped` is set. */
  private writingSinceMs: number | null = null
  /** Whether the last write took longer than `slowAfterMs`. False while `stopped` is set. */
  private wasSlow = false
  /** Set by a failure of the disk. It is cleared only once snapshots of all rooms are written and synced. */
  private stopped: Trouble | null = null
  /** Whether the disk has the marker `wholeName`. That is only written after a synced log, and a failure clears this. */
  private isWhole: boolean
  /** When the next checkpoint is due. Infinity while one is in progress, so that two never overlap. */
  private checkpointAtMs: number

  constructor(private readonly deps: Dependencies) {
    const { health, nowMs, quorum, sync } = deps
    const mayPlayUnsaved = sync === "off" || (sync === "100ms" && health === null)
    this.ifStopped = quorum ? "majority" : mayPlayUnsaved ? "unsaved" : "waits"
    const notify = Effect.suspend(() => inOrder(this.watchers, (one) => one))
    this.syncer = new BackgroundSync(sync !== "off", nowMs, notify)
    this.isWhole = deps.isWhole
    this.checkpointAtMs = nowMs() + checkpointEveryMs
  }

  begin(): Deferrable {
    return this.orStop(this.restart())
  }

  run(): Deferrable {
    const { syncer, busy, deps: { disk, files, health, log, nowMs, pacing, tasks, work }, unrecorded } = this
    const running = untilOneFails([
      Effect.flatMap(work.await, () => this.write()),
      unrecorded.whenOpen(recordWhenDue(log, nowMs, unrecorded, work)),
      Effect.flatten(Effect.orDie(tasks.take)),
      ...pacing.tasks,
      syncer.task(Effect.zipRight(busy.open, files.sync)),
      ...health === null || this.ifStopped === "unsaved"
        ? []
        : [reportOverdue(health, disk.place, busy, () => syncer.awaitedSinceMs ?? this.writingSinceMs)]
    ])
    return repeatedly(Effect.suspend(() => this.stopped === null ? this.orStop(running) : this.resume()))
  }

  finish(): Deferrable {
    const { disk, files, log } = this.deps
    if (this.stopped !== null) return lastWrite(this.restart(), disk.place)
    this.syncer.written([...this.writing, ...this.waitingMoves()])
    log.take()
    return lastWrite(this.orStop(Effect.flatten(files.checkpoint(log))), disk.place)
  }

  keptUpTo(room: RoomId): number {
    return this.stopped !== null && this.ifStopped !== "waits"
      ? Infinity
      : Math.min(this.writtenUpTo(room), this.syncer.keptUpTo(room))
  }

  onceKept(effect: Deferrable): Deferrable {
    return this.onceWritten(Effect.suspend(() => this.onceSynced(effect)))
  }

  acknowledge(cuts: ReadonlyArray<Cut>, send: (cuts: ReadonlyArray<Cut>) => Deferrable): Deferrable {
    return this.onceWritten(Effect.suspend(() => {
      const kept = cuts.filter(({ room, seq }) => this.syncer.keptUpTo(room) >= seq)
      if (kept.length === cuts.length) return send(cuts)
      const later = this.onceSynced(Effect.suspend(() => send(cuts.filter((cut) => !kept.includes(cut)))))
      return kept.length === 0 ? later : Effect.zipRight(send(kept), later)
    }))
  }

  isSaving(): boolean {
    const { quorum, sync } = this.deps
    return this.stopped === null && !(sync === "off" && !quorum && this.writesSlowly())
  }

  trouble(): Trouble | null {
    const { syncer, deps: { disk, log } } = this
    const isSlow = this.writesSlowly() || syncer.lastMs > slowAfterMs || this.isLate(syncer.awaitedSinceMs)
    return this.stopped ?? (isSlow ? slowDisk(disk.place, log.shed) : null)
  }

  private isLate(sinceMs: number | null): boolean {
    return sinceMs !== null && this.deps.nowMs() - sinceMs > slowAfterMs
  }

  private writesSlowly(): boolean {
    return this.wasSlow || this.isLate(this.writingSinceMs)
  }

  /** The rooms whose waiting changes have to be synced before clients see them. */
  private waitingMoves(): Limits {
    const { log, quorum, sync } = this.deps
    return sync === "off" && !quorum
      ? []
      : Array.from(sync === "ack" ? log.waitingRooms : log.roomsToSync, (room) => [room, log.keptUpTo(room)])
  }

  /** A slow or stopped disk holds back plain ticks only if a majority or `ack` relies on them. */
  private writtenUpTo(room: RoomId): number {
    const { log, pacing, quorum, sync } = this.deps
    const isBehind = sync !== "ack" && !quorum && (this.stopped !== null || this.writesSlowly())
    if (isBehind && sync === "off" && !pacing.hasSwitch) return Infinity
    return isBehind || pacing.isDeferring() ? log.movesKeptUpTo(room) : log.keptUpTo(room)
  }

  private onceWritten(effect: Deferrable): Deferrable {
    return Effect.suspend(() => {
      const { deps: { log }, stopped } = this
      const isDue = stopped === null ? !log.hasWaiting && this.writingSinceMs === null : this.ifStopped === "unsaved"
      if (isDue) return effect
      const waiting = log.hasWaiting || stopped !== null ? this.next : this.first
      if (waiting.push(effect) > deferredMax) waiting.shift()
      return Effect.void
    })
  }

  private onceSynced(effect: Deferrable): Deferrable {
    return this.stopped !== null && this.ifStopped === "unsaved" ? effect : this.syncer.onceSynced(effect)
  }

  private notifyKept(): Deferrable {
    const { first, watchers } = this
    return inOrder(first.length === 0 ? watchers : [...first.splice(0), ...watchers], (effect) => effect)
  }

  private orStop(task: Task): Deferrable {
    const { deps: { disk, health }, ifStopped } = this
    return Effect.catchAllCause(task, (cause) =>
      Effect.gen(this, function*() {
        if (Cause.isInterruptedOnly(cause)) return
        yield* Effect.ignore(disk.remove(wholeName))
        const reason = Cause.prettyErrors(cause)[0]!.message
        this.stopped = stoppedBy(reason, ifStopped)
        this.isWhole = false
        this.wasSlow = false
        this.writingSinceMs = null
        if (ifStopped === "unsaved") this.first.push(...this.next.splice(0))
        else this.next.unshift(...this.first.splice(0))
        yield* Effect.logWarning(this.stopped.detail)
        if (health !== null && ifStopped !== "unsaved") yield* health.report("journal", reason)
        yield* this.notifyKept()
      }))
  }

  /** Writes and syncs snapshots of all rooms as they are now. */
  private restart(): Task {
    const { syncer, deps: { files, log } } = this
    return Effect.suspend(() => {
      syncer.written([...this.writing, ...this.waitingMoves()])
      this.writing = []
      log.take()
      log.kept()
      return syncer.cover(files.restart(log))
    })
  }

  private resume(): Deferrable {
    const { disk, health, log, nowMs, tasks, work } = this.deps
    return Effect.gen(this, function*() {
      yield* tasks.clear
      yield* Effect.sleep(retryEveryMs)
      yield* Effect.orDie(retry(Effect.sandbox(this.restart()), Schedule.spaced(retryEveryMs)))
      this.stopped = null
      this.checkpointAtMs = nowMs() + checkpointEveryMs
      if (!log.hasWaiting) this.first.push(...this.next.splice(0))
      work.unsafeOpen()
      yield* this.notifyKept()
      yield* Effect.logWarning(`The journal in ${disk.place} has resumed.`)
      if (health !== null) yield* health.report("journal", null)
    })
  }

  private write(): Task {
    const { syncer, busy, deps: { disk, files, log, nowMs, pacing, tasks, work } } = this
    return Effect.gen(this, function*() {
      work.unsafeClose()
      if (!log.hasWaiting && !this.isUrgent && nowMs() < log.recordDueAtMs) return
      ;[this.first, this.next] = [this.next, this.first]
      const sinceMs = nowMs()
      this.writingSinceMs = sinceMs
      this.writing = this.waitingMoves()
      const hasEvent = this.hasApplied
      const isLast = this.checkpointAtMs !== Infinity && (sinceMs >= this.checkpointAtMs || this.isUrgent)
      const written = files.write(isLast || pacing.isDeferring() ? log.take() : log.take(sinceMs))
      const checkpoint = isLast ? files.checkpoint(log) : null
      this.deps.checkLog()
      this.isUrgent &&= !isLast
      this.unrecorded.unsafeOpen()
      busy.unsafeOpen()
      yield* written
      if (this.isWhole) syncer.written(this.writing)
      // The marker may only follow a synced log.
      else yield* files.sync
      // A node that applies events has caught up with a host, or is the host.
      if (!this.isWhole && hasEvent) {
        yield* Effect.zipRight(disk.append(wholeName, new Uint8Array(0)), disk.sync(wholeName))
      }
      const atMs = nowMs()
      this.isWhole ||= hasEvent
      this.wasSlow = this.isLate(sinceMs)
      this.writingSinceMs = null
      this.writing = []
      log.kept()
      yield* this.notifyKept()
      if (checkpoint === null) return
      this.checkpointAtMs = Infinity
      this.writingSinceMs = atMs
      busy.unsafeOpen()
      const rest = yield* checkpoint
      this.writingSinceMs = null
      tasks.unsafeOffer(Effect.map(rest, () => this.checkpointAtMs = atMs + checkpointEveryMs))
      yield* this.notifyKept()
    })
  }
}
