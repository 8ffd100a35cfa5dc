/**
 * `Journal` over any `Disk`, with group commit: everything appended during one write goes into the next.
 * `core/journal/WriteAhead` decides what is written; this module decides when.
 */
import { Cause, Deferred, Effect, Layer, Mailbox, Option, Schedule } from "effect"
import { headerOf } from "../../core/journal/Records.ts"
import type { WriteAhead } from "../../core/journal/WriteAhead.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { keysOf } from "../../protocol/Invitation.ts"
import { logFormatVersion, type Trouble } from "../../protocol/Journal.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { DiskHealth, type DiskReports } from "../../services/DiskHealth.ts"
import { Journal, type JournalError, type JournalService } from "../../services/Journal.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"
import { apart, errand, repeatedly } from "../../services/Organs.ts"
import { inOrder } from "../queues/HandleEach.ts"
import { retry } from "../queues/Retry.ts"
import type { Keep } from "./Archive.ts"
import { BackgroundSync, deferredMax, type Limits } from "./BackgroundSync.ts"
import * as BlockedFiles from "./BlockedFiles.ts"
import { type Disk, idOf, undoneIdOf, wholeName } from "./Disk.ts"
import * as LogFiles from "./LogFiles.ts"
import { tagOf } from "./Owner.ts"
import * as Reading from "./Reading.ts"
import * as Recovery from "./Recovery.ts"
import { storageIn, type WithStorage } from "./Storage.ts"
import * as TickDeferral from "./TickDeferral.ts"

export interface Options {
  /**
   * What clients wait for before they see a tick. Ticks themselves never wait.
   * - `100ms`: the write, or the sync for actions and effects. A power cut loses at most 100 ms of other ticks. If the disk is
   *   full or failing, a server's rooms wait for it, and a player's node continues unsaved.
   * - `actions`: the same, but a player's node waits too.
   * - `ack`: the sync. A power cut loses nothing that was acknowledged.
   * - `off`: the write. A power cut loses up to 10 s.
   *
   * With a quorum, actions and effects always wait for the sync.
   * @default "100ms"
   */
  readonly sync?: "100ms" | "actions" | "ack" | "off" | undefined
  /**
   * How much of past matches to keep.
   * @default 256 MB
   */
  readonly keep?: Keep | undefined
}

export const usualKeep = { bytes: 256e6 }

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

type Task = Effect.Effect<unknown, JournalError>

const open = Effect.fnUntraced(function*(disk: Disk, keep: Keep) {
  const game = yield* CurrentGame
  const { cluster, guest, invitation, quorum } = yield* ClusterConfig
  const peerId = Option.getOrNull(yield* Effect.serviceOption(NodeIdentity))?.peerId ?? null
  const owner = { cluster, peerId, topic: invitation && keysOf(invitation).topic }
  const recovered = yield* Recovery.recover(disk, game, owner, guest, quorum)
  const { blocked: { entries: blocked }, highestVersion, isMarked, isWhole, log, plan, rules } = recovered
  // Remove the marker before the next checkpoint makes the log look intact.
  if (isMarked && !isWhole) yield* disk.remove(wholeName)
  const higher = highestVersion > game.version && { highestVersion }
  const header = { ...headerOf(game), format: logFormatVersion, rules, ...higher }
  const files = LogFiles.make(disk, game, keep, recovered.files, plan, header)
  const stored: Pick<JournalService, "found" | "keepBlocked" | "read" | "recordings"> = {
    recordings: Reading.recordings(disk),
    read: (id) => Reading.read(disk, game, id),
    keepBlocked: BlockedFiles.keeper(disk, blocked, game.version, tagOf(owner)),
    found: {
      ...log.held,
      isWhole,
      ...higher,
      ...(blocked.length > 0 && { blocked: blocked.map(({ head }) => head) })
    }
  }
  return { log, files, stored }
})

/** Repeats each task in a fiber of its own. When one fails, the others are interrupted. */
const untilOneFails = Effect.fnUntraced(function*(tasks: ReadonlyArray<Task>) {
  const failure = yield* Deferred.make<never, JournalError>()
  for (const task of tasks) yield* errand("journal task", Effect.intoDeferred(repeatedly(task), failure))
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

const markUndone = (log: WriteAhead, room: RoomId, seed: number): string | null => {
  const state = log.newestOf(room)
  if (state === undefined) return null
  if (state.seed !== seed) return idOf(state)
  log.undo(room)
  return undoneIdOf(state)
}

/** `_states` is deprecated and ignored, because every journal has state records. */
export const make = Effect.fnUntraced(function*(
  disk: Disk,
  { keep = usualKeep, sync = "100ms" }: Options,
  _states?: unknown
) {
  const { files, log, stored } = yield* open(disk, keep)
  const { quorum } = yield* ClusterConfig
  const clock = yield* Effect.clock
  const health = yield* DiskHealth
  const mayPlayUnsaved = sync === "off" || (sync === "100ms" && health === null)
  const ifStopped = quorum ? "majority" : mayPlayUnsaved ? "unsaved" : "waits"
  const nowMs = () => Number(clock.unsafeCurrentTimeNanos()) / 1e6
  const [work, unrecorded, busy] = Array.from({ length: 3 }, () => Effect.unsafeMakeLatch(false))
  const tasks = yield* Mailbox.make<Task>(1)
  const pacing = yield* TickDeferral.pacing(log, work)
  const watchers: Array<Effect.Effect<unknown>> = []
  const background = new BackgroundSync(sync !== "off", nowMs, Effect.suspend(() => inOrder(watchers, (one) => one)))
  /** Effects waiting for the write in flight, and for the next write. */
  let [first, next]: [typeof watchers, typeof watchers] = [[], []]
  /** The moves in the write that is in flight, or that has failed. */
  let writing: Limits = []
  let [isWhole, checkpointAtMs] = [stored.found.isWhole, nowMs() + checkpointEveryMs]
  let [hasApplied, isUrgent, wasSlow] = [false, false, false]
  let [writingSinceMs, stopped]: [number | null, Trouble | null] = [null, null]

  const isLate = (sinceMs: number | null): boolean => sinceMs !== null && nowMs() - sinceMs > slowAfterMs
  const writesSlowly = (): boolean => wasSlow || isLate(writingSinceMs)
  const isSlow = (): boolean => writesSlowly() || background.lastMs > slowAfterMs || isLate(background.awaitedSinceMs)
  /** The rooms whose waiting changes have to be synced before clients see them. */
  const waitingMoves = (): Limits =>
    sync === "off" && !quorum
      ? []
      : Array.from(sync === "ack" ? log.waitingRooms : log.roomsToSync, (room) => [room, log.keptUpTo(room)])
  const notifyKept = () =>
    inOrder(first.length === 0 ? watchers : [...first.splice(0), ...watchers], (effect) => effect)
  const orStop = Effect.catchAllCause(Effect.fnUntraced(function*(cause: Cause.Cause<JournalError>) {
    if (Cause.isInterruptedOnly(cause)) return
    yield* Effect.ignore(disk.remove(wholeName))
    const reason = Cause.prettyErrors(cause)[0]!.message
    ;[stopped, isWhole, wasSlow, writingSinceMs] = [stoppedBy(reason, ifStopped), false, false, null]
    if (ifStopped === "unsaved") first.push(...next.splice(0))
    else next.unshift(...first.splice(0))
    yield* Effect.logWarning(stopped.detail)
    if (health !== null && ifStopped !== "unsaved") yield* health.report("journal", reason)
    yield* notifyKept()
  }))

  /** Writes and syncs snapshots of all rooms as they are now. */
  const restart = Effect.suspend(() => {
    background.written([...writing, ...waitingMoves()])
    writing = []
    log.take()
    log.kept()
    return background.cover(files.restart(log))
  })

  const write = Effect.fnUntraced(function*() {
    work.unsafeClose()
    if (!log.hasWaiting && !isUrgent && nowMs() < log.recordDueAtMs) return
    ;[first, next, writingSinceMs] = [next, first, nowMs()]
    writing = waitingMoves()
    const hasEvent = hasApplied
    const isLast = checkpointAtMs !== Infinity && (writingSinceMs >= checkpointAtMs || isUrgent)
    const written = files.write(isLast || pacing.isDeferring() ? log.take() : log.take(writingSinceMs))
    const checkpoint = isLast ? files.checkpoint(log) : null
    isUrgent &&= !isLast
    unrecorded.unsafeOpen()
    busy.unsafeOpen()
    yield* written
    if (isWhole) background.written(writing)
    // The marker may only follow a synced log.
    else yield* files.sync
    // A node that applies events has caught up with a host, or is the host.
    if (!isWhole && hasEvent) yield* Effect.zipRight(disk.append(wholeName, new Uint8Array(0)), disk.sync(wholeName))
    const atMs = nowMs()
    ;[isWhole, wasSlow, writingSinceMs] = [isWhole || hasEvent, isLate(writingSinceMs), null]
    writing = []
    log.kept()
    yield* notifyKept()
    if (checkpoint === null) return
    ;[checkpointAtMs, writingSinceMs] = [Infinity, atMs]
    busy.unsafeOpen()
    const rest = yield* checkpoint
    writingSinceMs = null
    tasks.unsafeOffer(Effect.map(rest, () => checkpointAtMs = atMs + checkpointEveryMs))
    yield* notifyKept()
  })

  /** A slow or stopped disk holds back plain ticks only if a majority or `ack` relies on them. */
  const writtenUpTo = (room: RoomId): number => {
    const isBehind = sync !== "ack" && !quorum && (stopped !== null || writesSlowly())
    if (isBehind && sync === "off" && !pacing.hasSwitch) return Infinity
    return isBehind || pacing.isDeferring() ? log.movesKeptUpTo(room) : log.keptUpTo(room)
  }
  const keptUpTo = (room: RoomId): number =>
    stopped !== null && ifStopped !== "waits" ? Infinity : Math.min(writtenUpTo(room), background.keptUpTo(room))
  const onceWritten = (effect: Effect.Effect<unknown>): Effect.Effect<unknown> =>
    Effect.suspend(() => {
      if (stopped === null ? !log.hasWaiting && writingSinceMs === null : ifStopped === "unsaved") return effect
      const waiting = log.hasWaiting || stopped !== null ? next : first
      if (waiting.push(effect) > deferredMax) waiting.shift()
      return Effect.void
    })
  const onceSynced = (effect: Effect.Effect<unknown>): Effect.Effect<unknown> =>
    stopped !== null && ifStopped === "unsaved" ? effect : background.onceSynced(effect)

  const running = untilOneFails([
    Effect.flatMap(work.await, write),
    unrecorded.whenOpen(recordWhenDue(log, nowMs, unrecorded, work)),
    Effect.flatten(Effect.orDie(tasks.take)),
    ...pacing.tasks,
    background.task(Effect.zipRight(busy.open, files.sync)),
    ...health === null || ifStopped === "unsaved"
      ? []
      : [reportOverdue(health, disk.place, busy, () => background.awaitedSinceMs ?? writingSinceMs)]
  ])

  const resume = Effect.gen(function*() {
    yield* tasks.clear
    yield* Effect.sleep(retryEveryMs)
    yield* retry(Effect.sandbox(restart), Schedule.spaced(retryEveryMs))
    ;[stopped, checkpointAtMs] = [null, nowMs() + checkpointEveryMs]
    if (!log.hasWaiting) first.push(...next.splice(0))
    work.unsafeOpen()
    yield* notifyKept()
    yield* Effect.logWarning(`The journal in ${disk.place} has resumed.`)
    if (health !== null) yield* health.report("journal", null)
  })

  yield* orStop(restart)
  yield* Effect.addFinalizer(() => {
    if (stopped !== null) return lastWrite(restart, disk.place)
    background.written([...writing, ...waitingMoves()])
    log.take()
    return lastWrite(orStop(Effect.flatten(files.checkpoint(log))), disk.place)
  })
  yield* errand("journal writer", repeatedly(Effect.suspend(() => stopped === null ? orStop(running) : resume)))

  return {
    ...stored,
    storage: storageIn(disk, files, Effect.zipRight(Effect.sync(() => isUrgent = true), work.open)),
    append: (state, event) => {
      hasApplied ||= event !== null
      log.append(state, event)
      pacing.appended()
    },
    caughtUp: () => void (hasApplied = true),
    conclude: (end) => {
      log.conclude(end)
      work.unsafeOpen()
    },
    release: (room) => log.release(room),
    keepUndone: (room, seed) => {
      // An undone history is archived at once, since only the archive records that it was undone.
      isUrgent ||= log.newestOf(room) !== undefined
      return markUndone(log, room, seed)
    },
    keptUpTo,
    onceKept: (effect) => onceWritten(Effect.suspend(() => onceSynced(effect))),
    acknowledge: (cuts, send) =>
      onceWritten(Effect.suspend(() => {
        const kept = cuts.filter(({ room, seq }) => background.keptUpTo(room) >= seq)
        if (kept.length === cuts.length) return send(cuts)
        const later = onceSynced(Effect.suspend(() => send(cuts.filter((cut) => !kept.includes(cut)))))
        return kept.length === 0 ? later : Effect.zipRight(send(kept), later)
      })),
    isSaving: () => stopped === null && !(sync === "off" && !quorum && writesSlowly()),
    watch: (effect) => void watchers.push(effect),
    trouble: () => stopped ?? (isSlow() ? slowDisk(disk.place, log.shed) : null)
  } satisfies WithStorage as JournalService
})

/** Fails if the disk cannot be read or holds a journal in another format. Later failures only stop the journal. */
export const layer = (disk: Disk, options: Options = {}) => Layer.scoped(Journal, make(disk, options))
