/**
 * `Journal` over any `Disk`, with group commit: everything appended during one write goes into the next.
 * `core/storage/journal/WriteAhead` decides what is written; this module decides when.
 */
import { Effect, Layer, Mailbox, Option } from "effect"
import { headerOf } from "../../../core/storage/journal/Records.ts"
import { invariants, type WriteAhead } from "../../../core/storage/journal/WriteAhead.ts"
import { type Keep, usualKeep } from "../../../core/storage/Keep.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { keysOf } from "../../../protocol/Invitation.ts"
import { logFormatVersion } from "../../../protocol/Journal.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { Invariants } from "../../../services/node/Invariants.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { background } from "../../../services/node/Supervisor.ts"
import { DiskHealth } from "../../../services/storage/DiskHealth.ts"
import { Journal, type JournalService } from "../../../services/storage/Journal.ts"
import * as BlockedFiles from "./BlockedFiles.ts"
import { type Disk, idOf, undoneIdOf, wholeName } from "./Disk.ts"
import { JournalWriter, type Task } from "./JournalWriter.ts"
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

const open = Effect.fnUntraced(function*(disk: Disk, keep: Keep) {
  const game = yield* CurrentGame
  const { cluster, guest, invitation, quorum } = yield* ClusterConfig
  const peerId = Option.getOrNull(yield* Effect.serviceOption(NodeIdentity))?.peerId ?? null
  const owner = { cluster, peerId, topic: invitation && keysOf(invitation).topic }
  const recovered = yield* Recovery.recover(disk, game, owner, guest, quorum)
  const { blocked: { entries: blocked }, highestVersion, isMarked, isWhole, log, plan, reserved, returned, rules } =
    recovered
  // Remove the marker before the next checkpoint makes the log look intact.
  if (isMarked && !isWhole) yield* disk.remove(wholeName)
  const higher = highestVersion > game.version && { highestVersion }
  const header = { ...headerOf(game), format: logFormatVersion, rules, ...higher, ...(returned && { returned }) }
  const files = LogFiles.make(disk, game, keep, recovered.files, plan, header)
  const stored: Pick<JournalService, "found" | "keepBlocked" | "read" | "recordings"> = {
    recordings: Reading.recordings(disk),
    read: (id) => Reading.read(disk, game, id),
    keepBlocked: BlockedFiles.keeper(disk, blocked, game.version, tagOf(owner)),
    found: {
      ...log.held,
      isWhole,
      ...(returned && { returned }),
      ...(reserved.length > 0 && { reserved }),
      ...(blocked.length > 0 && { blocked: blocked.map(({ head }) => head) })
    }
  }
  return { log, files, stored }
})

const markUndone = (log: WriteAhead, room: RoomId, seed: number): string | null => {
  const state = log.newestOf(room)
  if (state === undefined) return null
  if (state.seed !== seed) return idOf(state)
  log.undo(room)
  return undoneIdOf(state)
}

export const make = Effect.fnUntraced(function*(
  disk: Disk,
  { keep = usualKeep, sync = "100ms" }: Options
) {
  const { files, log, stored } = yield* open(disk, keep)
  const clock = yield* Effect.clock
  const work = Effect.unsafeMakeLatch(false)
  const pacing = yield* TickDeferral.pacing(log, work)
  const { check } = yield* Invariants
  const checkLog = (): void => check("journal", invariants, log)
  const writer = new JournalWriter({
    checkLog,
    disk,
    files,
    log,
    sync,
    work,
    pacing,
    isWhole: stored.found.isWhole,
    quorum: (yield* ClusterConfig).quorum,
    health: yield* DiskHealth,
    tasks: yield* Mailbox.make<Task>(1),
    nowMs: () => Monotonic.nowMs(clock)
  })
  yield* writer.begin()
  yield* Effect.addFinalizer(() => writer.finish())
  yield* background("journal writer", writer.run())

  return {
    ...stored,
    storage: storageIn(disk, files, Effect.zipRight(Effect.sync(() => writer.isUrgent = true), work.open)),
    append: (state, event) => {
      writer.hasApplied ||= event !== null
      log.append(state, event)
      checkLog()
      pacing.appended()
    },
    caughtUp: () => void (writer.hasApplied = true),
    conclude: (end) => {
      log.conclude(end)
      checkLog()
      work.unsafeOpen()
    },
    release: (room) => {
      log.release(room)
      checkLog()
    },
    keepUndone: (room, seed) => {
      // An undone history is archived at once, since only the archive records that it was undone.
      writer.isUrgent ||= log.newestOf(room) !== undefined
      return markUndone(log, room, seed)
    },
    keptUpTo: (room) => writer.keptUpTo(room),
    onceKept: (effect) => writer.onceKept(effect),
    acknowledge: (cuts, send) => writer.acknowledge(cuts, send),
    isSaving: () => writer.isSaving(),
    watch: (effect) => void writer.watchers.push(effect),
    trouble: () => writer.trouble()
  } satisfies WithStorage as JournalService
})

/** Fails if the disk cannot be read or holds a journal in another format. Later failures only stop the journal. */
export const layer = (disk: Disk, options: Options = {}) => Layer.scoped(Journal, make(disk, options))
