/**
 * The files of the write-ahead log. Each starts with a checkpoint; the previous file is removed once that is synced and
 * archived.
 */
import { Effect } from "effect"
import type { RecordedGame } from "../../../core/room/Recorded.ts"
import type { EventBatch } from "../../../core/storage/journal/EventBatch.ts"
import { LogWriter } from "../../../core/storage/journal/LogWriter.ts"
import type { Record } from "../../../core/storage/journal/Records.ts"
import type { WriteAhead } from "../../../core/storage/journal/WriteAhead.ts"
import type { Keep } from "../../../core/storage/Keep.ts"
import type { Header } from "../../../protocol/Journal.ts"
import * as Archive from "./Archive.ts"
import { appendSynced, type Disk, logName, type Numbered } from "./Disk.ts"
import * as Owner from "./Owner.ts"
import type { Plan } from "./Recovery.ts"

/** While checkpoints keep failing, later events are dropped from the archive once this many stretches wait. */
const unarchivedMax = 1_024

export const make = (
  disk: Disk,
  game: RecordedGame,
  keep: Keep,
  found: ReadonlyArray<Numbered>,
  plan: Plan,
  header: Header
) => {
  /** The highest number given to a file. Logs and the archive share it, and it only grows. */
  let { number } = plan
  /** The log files on the disk, oldest first. Only the last one is appended to. */
  const names = [...plan.logs]
  /** What is left of the plan. An entry leaves only once it is carried out, and no log is begun before all are. */
  const writes = [...plan.writes]
  const past = found.filter(({ kind, name }) => kind !== "log" && !names.includes(name) && !plan.spared.includes(name))
  const archive = Archive.make(disk, game, keep, past, () => ++number)
  /** If the node stops before these are archived, its last checkpoint archives them. */
  let unarchived: ReadonlyArray<EventBatch> = []
  /** Encodes the records of the newest log. The first checkpoint sets it, and precedes every `write`. */
  let writer: LogWriter | undefined
  /** The number of the latest checkpoint, and of the latest one that has replaced all earlier files. `completed <= begun`. */
  const checkpoints = { begun: 0, completed: 0 }

  /** Carries out what is left of the plan. */
  const prepare = Effect.gen(function*() {
    for (const { bytes, from, name } of writes.slice()) {
      yield* disk.remove(name)
      yield* appendSynced(disk, name, bytes)
      if (from !== undefined) yield* disk.remove(from)
      if (name !== Owner.fileName && !plan.spared.includes(name)) yield* archive.track(name, bytes.length)
      writes.shift()
    }
  })

  /** Call it right after `take`. It encodes the states at once, because the rules may change them in place. */
  const begin = (log: WriteAhead) => {
    const { records, stretches } = log.checkpoint()
    const own = ++checkpoints.begun
    if (unarchived.length < unarchivedMax) unarchived = [...unarchived, ...stretches]
    const { start } = writer = new LogWriter(game, [header, ...records], writer)
    return Effect.gen(function*() {
      yield* prepare
      const older = [...names]
      const name = logName(++number)
      yield* Effect.tapError(disk.append(name, start), () => Effect.ignore(disk.remove(name)))
      names.push(name)
      return {
        store: Effect.zipRight(disk.sync(name), Effect.map(archive.store(unarchived), () => unarchived = [])),
        tidy: Effect.forEach(older, (old) => Effect.map(disk.remove(old), () => names.shift())).pipe(
          Effect.map(() => checkpoints.completed = own)
        )
      }
    })
  }

  return {
    checkpoints,
    mayName: archive.mayName,
    remove: archive.remove,
    write: (records: ReadonlyArray<Record>) => disk.append(names.at(-1)!, writer!.write(records)),
    sync: Effect.suspend(() => disk.sync(names.at(-1)!)),
    /** Starts the next file. Returns the slow remainder of the work, which writes need not wait for. */
    checkpoint: (log: WriteAhead) => Effect.map(begin(log), ({ store, tidy }) => Effect.zipRight(store, tidy)),
    /** A whole checkpoint while nothing else is written. If it fails, its file is removed, so it can be retried. */
    restart: (log: WriteAhead) =>
      Effect.flatMap(
        begin(log),
        ({ store, tidy }) =>
          Effect.zipRight(Effect.tapError(store, () => Effect.ignore(disk.remove(names.pop()!))), tidy)
      )
  }
}
