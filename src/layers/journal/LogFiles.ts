/**
 * The files of the write-ahead log. Each starts with a checkpoint; the previous file is removed once that is synced and
 * archived.
 */
import { Effect } from "effect"
import type { EventBatch } from "../../core/journal/EventBatch.ts"
import { FrameWriter } from "../../core/journal/Frames.ts"
import type { FreshStates } from "../../core/journal/FreshStates.ts"
import type { RecordedGame } from "../../core/journal/Recorded.ts"
import * as Records from "../../core/journal/Records.ts"
import type { WriteAhead } from "../../core/journal/WriteAhead.ts"
import * as Archive from "./Archive.ts"
import { appendSynced, type Disk, logName, type Numbered } from "./Disk.ts"
import * as Owner from "./Owner.ts"
import type { Plan } from "./Recovery.ts"

/** While checkpoints keep failing, later events are dropped from the archive once this many stretches wait. */
const unarchivedMax = 1_024

export const make = (
  disk: Disk,
  game: RecordedGame,
  keep: Archive.Keep,
  found: ReadonlyArray<Numbered>,
  plan: Plan,
  states: FreshStates | null
) => {
  let number = found.at(-1)?.number ?? 0
  const names = [...plan.logs]
  const writes = [...plan.writes]
  const notes = [...plan.notes]
  const past = found.filter(({ kind, name }) => kind !== "log" && !names.includes(name) && !plan.spared.includes(name))
  const archive = Archive.make(disk, game, keep, past, () => ++number)
  /** If the node stops before these are archived, its last checkpoint archives them. */
  let unarchived: ReadonlyArray<EventBatch> = []
  let writer = new FrameWriter()
  const bytesOf = (records: ReadonlyArray<Records.Record>) =>
    writer.write(records.flatMap((record) => Records.framesInLog(game, record)))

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

  const note = Effect.suspend(() =>
    Effect.forEach(notes.slice(), ({ bytes, name }) => Effect.map(appendSynced(disk, name, bytes), () => notes.shift()))
  )

  const begin = Effect.fnUntraced(function*(log: WriteAhead) {
    const { records, stretches } = log.checkpoint()
    if (unarchived.length < unarchivedMax) unarchived = [...unarchived, ...stretches]
    yield* prepare
    const [older, name] = [[...names], logName(++number)]
    writer = new FrameWriter()
    const bytes = bytesOf([Records.headerOf(game), ...states?.marked(records) ?? records])
    yield* Effect.tapError(disk.append(name, bytes), () => Effect.ignore(disk.remove(name)))
    names.push(name)
    return {
      store: Effect.zipRight(disk.sync(name), Effect.map(archive.store(unarchived), () => unarchived = [])),
      tidy: Effect.zipRight(note, Effect.forEach(older, (old) => Effect.map(disk.remove(old), () => names.shift())))
    }
  })

  return {
    write: (log: WriteAhead, nowMs: number) => {
      const records = log.take()
      const fresh = states?.after(records, log.held, nowMs) ?? []
      const bytes = bytesOf([...records, ...fresh])
      if (fresh.length > 0) states?.written(bytes.length, nowMs)
      return disk.append(names.at(-1)!, bytes)
    },
    sync: Effect.suspend(() => disk.sync(names.at(-1)!)),
    /** Starts the next file. Returns the slow remainder of the work, which writes need not wait for. */
    checkpoint: (log: WriteAhead) => Effect.map(begin(log), ({ store, tidy }) => Effect.zipRight(store, tidy)),
    /** A whole checkpoint while nothing else is written. If it fails, its file is removed, so it can be retried. */
    restart: Effect.fnUntraced(function*(log: WriteAhead) {
      const { store, tidy } = yield* begin(log)
      yield* Effect.tapError(store, () => Effect.ignore(disk.remove(names.pop()!)))
      yield* tidy
    })
  }
}
