/**
 * Stores the recorded frames, and keeps the replays within their limits. Play never depends on it: a write that is slow or
 * fails is finished in the background.
 */
import { Clock, Effect, Metric } from "effect"
import type { ViewCache } from "../../../core/host/faults/ViewCache.ts"
import { type RecordedRules, ReplayRecorder, type ReplayWrite } from "../../../core/storage/replays/ReplayRecorder.ts"
import { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { apart, repeatedly, supervised } from "../../../services/node/Supervisor.ts"
import { ReplayDatabase, type ReplayDatabaseService } from "../../../services/storage/ReplayDatabase.ts"
import { ReplayTables, type Retention } from "./ReplayTables.ts"

export interface ReplayWriter {
  readonly recorderOf: (views: ViewCache, epoch: number) => ReplayRecorder
  /** Returns once the writes are stored, or after a moment if the database is slow. It does not wait behind a backlog. */
  readonly save: (writes: ReadonlyArray<ReplayWrite>) => Effect.Effect<void>
  /** Waits for the backlog, unless the database is failing to store it. */
  readonly flush: Effect.Effect<void>
}

const megabyte = 1024 * 1024
const dayMs = 86_400_000
const waitMsMax = 100
const retryAfterMs = 1_000
const lastWriteWithinMs = 2_000
const sweepEveryMs = 3_600_000
const diskCheckEveryMs = 10_000
const warnEveryMs = 60_000
const waitingBytesMax = 32 * megabyte
/** PostgreSQL takes 1,664 values at once. */
const valuesMax = 800

const bytesOf = ({ pieces }: ReplayWrite): number => pieces.reduce((sum, { bytes }) => sum + bytes.length, 200)

/** The first writes that fit into one transaction. Each replay has at most one, so their statements may be grouped by kind. */
const batchOf = (waiting: ReadonlyArray<ReplayWrite>): ReadonlyArray<ReplayWrite> => {
  const ids = new Set<string>()
  let values = 0
  for (const { id, pieces, players } of waiting) {
    values += 3 + pieces.length + 3 * players.length
    if (ids.has(id) || (values > valuesMax && ids.size > 0)) break
    ids.add(id)
  }
  return waiting.slice(0, ids.size)
}

export const tablesOf = (
  database: ReplayDatabaseService
): Effect.Effect<ReplayTables, never, ClusterConfig | CurrentGame> =>
  Effect.zipWith(
    CurrentGame,
    ClusterConfig,
    ({ name }, { cluster }) => new ReplayTables(database, `${name}/${cluster}`)
  )

const nowMs = Effect.map(Clock.currentTimeMillis, Math.round)

const deletedEarly = Metric.counter("hostless_replays_deleted_early_total", {
  description:
    "Replays deleted before their keepMs had passed, by cause: disk (nearly full) or limit (totalMegabytes).",
  incremental: true
})

const advice = {
  disk: "Give the data directory more space, or shorten replays.keepMs.",
  limit: "Raise replays.totalMegabytes, or shorten replays.keepMs."
}

/** Returns the sweep, which deletes the expired replays, and then the oldest until the rest fit. */
const sweeperOf = (
  database: ReplayDatabaseService,
  tables: ReplayTables,
  totalBytesMax: number
): Effect.Effect<void> => {
  let warnedAtMs = -Infinity
  let unreported = 0
  return Effect.gen(function*() {
    while ((yield* tables.deleteExpired(yield* nowMs)) > 0);
    const totalBytes = yield* tables.totalBytes()
    const lackingBytes = -(yield* database.spareBytes)
    const cause = lackingBytes > totalBytes - totalBytesMax ? "disk" : "limit"
    let excessBytes = Math.min(totalBytes, Math.max(totalBytes - totalBytesMax, lackingBytes))
    const before = unreported
    while (excessBytes > 0) {
      const oldest = yield* tables.oldest()
      if (oldest.length === 0) break
      for (const one of oldest) {
        if (excessBytes <= 0) break
        yield* tables.delete([one])
        yield* Metric.increment(Metric.tagged(deletedEarly, "cause", cause))
        excessBytes -= one.bytes
        unreported++
      }
    }
    if (unreported === before) return
    if ((yield* nowMs) - warnedAtMs >= warnEveryMs) {
      const notes = { replays: unreported, cause, advice: advice[cause] }
      yield* Effect.annotateLogs(Effect.logWarning("replays deleted early"), notes)
      warnedAtMs = yield* nowMs
      unreported = 0
    }
    // The disk gets the space back only now. Without it, the next sweep would delete as much again.
    if (cause === "disk") yield* database.scrub
  }).pipe(
    Effect.catchAll(({ detail }) => Effect.annotateLogs(Effect.logWarning("replay cleanup failed"), { reason: detail }))
  )
}

/** Returns once the rooms, or another program, have used up the spare space. A disk has no event for that. */
const untilDiskIsShort = ({ spareBytes }: ReplayDatabaseService): Effect.Effect<void> =>
  Effect.gen(function*() {
    // A failure is reported by the next write or sweep.
    const spare = Effect.orElseSucceed(spareBytes, () => 0)
    if ((yield* spare) === Infinity) return yield* Effect.never
    do yield* Effect.sleep(diskCheckEveryMs)
    while ((yield* spare) >= 0)
  })

const diskFull = new ClusterStorageError({
  reason: "away",
  detail: "the disk is nearly full, and the rooms come first"
})

/** Null unless this node records replays. */
export const make = Effect.gen(function*() {
  const database = yield* ReplayDatabase
  if (database === null) return null
  const game = yield* CurrentGame
  const tables = yield* tablesOf(database)
  // The limit that its earlier replays had is unknown if a game records none.
  const totalBytesMax = game.replays === undefined
    ? Infinity
    : (game.replays.totalMegabytes ?? database.bytesMaxByDefault / megabyte) * megabyte
  const isSweepDue = Effect.unsafeMakeLatch(game.replays !== undefined)
  yield* supervised(
    "replay cleanup",
    repeatedly(Effect.all([
      Effect.timeoutOption(Effect.race(isSweepDue.await, untilDiskIsShort(database)), sweepEveryMs),
      isSweepDue.close,
      sweeperOf(database, tables, totalBytesMax),
      Effect.sleep(retryAfterMs)
    ]))
  )
  if (game.replays === undefined) return null

  const { keepMs, megabytes } = game.replays
  const unfinishedMs = keepMs + (game.lifetime?.roomMs ?? 0) + dayMs
  const retention: Retention = { keepMs, unfinishedMs, bytesMax: Math.floor(megabytes * megabyte) }
  const waiting: Array<ReplayWrite> = []
  const hasWork = Effect.unsafeMakeLatch(false)
  const isIdle = Effect.unsafeMakeLatch(true)
  let waitingBytes = 0
  let unsweptBytes = 0
  let spareBytes = 0
  let isBehind = false
  let isFailing = false

  const writeBatch = Effect.gen(function*() {
    const batch = batchOf(waiting)
    const bytes = batch.reduce((sum, one) => sum + bytesOf(one), 0)
    // The rooms use the disk too, so its space is read again after each megabyte.
    if (spareBytes < bytes) spareBytes = Math.min(yield* database.spareBytes, Math.max(bytes, megabyte))
    if (spareBytes < 0) return yield* Effect.zipRight(isSweepDue.open, diskFull)
    yield* tables.write(batch, game.version, yield* nowMs, retention)
    waiting.splice(0, batch.length)
    waitingBytes -= bytes
    spareBytes -= bytes
    unsweptBytes += bytes
    if (unsweptBytes > totalBytesMax / 32) {
      unsweptBytes = 0
      isSweepDue.unsafeOpen()
    }
    if (isFailing) yield* Effect.logInfo("replay storage recovered")
    isFailing = false
    if (waiting.length > 0) return
    isBehind = false
    hasWork.unsafeClose()
    isIdle.unsafeOpen()
  }).pipe(Effect.catchAll(Effect.fnUntraced(function*({ detail }) {
    if (!isFailing) yield* Effect.annotateLogs(Effect.logWarning("replay storage problem"), { reason: detail })
    isFailing = true
    yield* Effect.sleep(retryAfterMs)
  })))
  yield* supervised("replay writer", repeatedly(hasWork.whenOpen(writeBatch)))
  yield* Effect.addFinalizer(() => apart(Effect.timeoutOption(isIdle.await, lastWriteWithinMs)))

  const writer: ReplayWriter = {
    recorderOf: (views, epoch) => new ReplayRecorder(game as RecordedRules, views, epoch),
    flush: Effect.suspend(() => isFailing ? Effect.void : isIdle.await),
    save: Effect.fnUntraced(function*(writes) {
      for (const write of writes) {
        // The replay then has a gap, but it still ends.
        if (waitingBytes > waitingBytesMax * (write.ending === null ? 1 : 2)) continue
        waiting.push(write)
        waitingBytes += bytesOf(write)
        isIdle.unsafeClose()
        hasWork.unsafeOpen()
      }
      if (writes.length === 0 || isBehind) return
      isBehind = (yield* Effect.timeoutOption(isIdle.await, waitMsMax))._tag === "None" && waiting.length > 0
    })
  }
  return writer
})
