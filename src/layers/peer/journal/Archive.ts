/**
 * The archive: events that leave the write-ahead log go into per-room files, for replays, until retention removes them.
 */
import { Clock, Effect, Option } from "effect"
import { type RecordedGame, withoutSecrets } from "../../../core/room/Recorded.ts"
import type { EventBatch } from "../../../core/storage/journal/EventBatch.ts"
import { type Frame, FrameWriter } from "../../../core/storage/journal/Frames.ts"
import * as Mentions from "../../../core/storage/journal/Mentions.ts"
import * as Records from "../../../core/storage/journal/Records.ts"
import * as Segment from "../../../core/storage/journal/Segment.ts"
import type { Keep } from "../../../core/storage/Keep.ts"
import { ArchiveIndex } from "./ArchiveIndex.ts"
import { appendSynced, archiveName, type Disk, type FileInfo, idOf, type Numbered, undoneIdOf } from "./Disk.ts"

/** A room's archive is split into files of about this size, so that retention can remove the start of a long match. */
const fileBytesMax = 256 * 1024
const dayMs = 86_400_000

interface OpenFile {
  readonly name: string
  readonly writer: FrameWriter
  /** The seq of the file's last event. */
  readonly last: number
}

/** A node may have nothing but the last state of an undone history, if other rules have played it. */
const recordsOf = (game: RecordedGame, stretch: EventBatch, standsAlone: boolean): ReadonlyArray<Records.Record> =>
  stretch.length === 0
    ? [{ _tag: "snapshot", state: withoutSecrets(stretch.to) }]
    : Records.ofSegment(Segment.of(game, stretch, standsAlone))

/** Null if the stretch cannot be encoded, which must not stop the other rooms from being archived. */
const framesOf = (game: RecordedGame, stretch: EventBatch, standsAlone: boolean): ReadonlyArray<Frame> | null => {
  const records = Option.liftThrowable(recordsOf)(game, stretch, standsAlone)
  if (Option.isNone(records)) return null
  const frames = records.value.map((record) => Records.storableFrameOf(game, record))
  return frames.every((frame) => frame !== null) ? frames : null
}

/**
 * Never appends to a file of an earlier process, because its end may be torn. `found` are the files that retention
 * applies to, and `nextNumber` numbers each new file.
 */
export const make = (
  disk: Disk,
  game: RecordedGame,
  keep: Keep,
  found: ReadonlyArray<Numbered>,
  nextNumber: () => number
) => {
  /** Ordered by time of last write, oldest first. */
  const files = new Map<string, FileInfo>(
    [...found].sort((a, b) => a.atMs - b.atMs).map((file) => [file.name, file])
  )
  const open = new Map<string, OpenFile>()
  const index = new ArchiveIndex(disk, files)

  /** Subjects a file that was just written to retention. */
  const track = (name: string, bytes: number) =>
    Effect.map(Clock.currentTimeMillis, (atMs) => {
      files.delete(name)
      files.set(name, { name, bytes, atMs })
    })

  const add = Effect.fnUntraced(function*(stretch: EventBatch) {
    // Events after an undone history go into a new file, so that the files before this one hold only that history.
    if (stretch.isUndone) open.delete(idOf(stretch.to))
    const id = stretch.isUndone ? undoneIdOf(stretch.to) : idOf(stretch.to)
    let file = open.get(id)
    if (file === undefined || file.writer.size >= fileBytesMax || !files.has(file.name)) {
      file = { name: archiveName(nextNumber(), id), writer: new FrameWriter(), last: -1 }
    }
    const { name, writer } = file
    const frames = framesOf(game, stretch, file.last !== stretch.from.seq)
    if (frames === null) {
      open.delete(id)
      return yield* Effect.logWarning(
        `Room "${stretch.to.room}" cannot be stored: its state is too large or not plain data.`
      )
    }
    const header = writer.size === 0 ? [Records.frameOf(game, Records.headerOf(game))] : []
    // An interrupted write may or may not reach the disk, so the file is only reused after success.
    open.delete(id)
    const bytes = writer.write([...header, ...frames])
    index.add(name, writer.size, Mentions.accountsNamed([stretch.from, stretch.to], stretch.events))
    yield* appendSynced(disk, name, bytes)
    open.set(id, { ...file, last: stretch.to.seq })
    yield* track(name, writer.size)
  })

  const trim = Effect.gen(function*() {
    const nowMs = yield* Clock.currentTimeMillis
    let total = [...files.values()].reduce((sum, { bytes }) => sum + bytes, 0)
    for (const { atMs, bytes, name } of files.values()) {
      if ("bytes" in keep ? total <= keep.bytes : nowMs - atMs <= keep.days * dayMs) return
      yield* disk.remove(name)
      if (name.endsWith(".aside")) {
        yield* Effect.logWarning(`Retention has removed ${name}, a match that was set aside, from ${disk.place}.`)
      }
      files.delete(name)
      index.delete(name)
      total -= bytes
    }
  })

  /** Archives the events since the previous checkpoint, then applies retention. */
  const store = Effect.fnUntraced(function*(stretches: ReadonlyArray<EventBatch>) {
    const going = new Set(stretches.map(({ to }) => idOf(to)))
    for (const id of open.keys()) if (!going.has(id)) open.delete(id)
    for (const stretch of stretches) if (stretch.length > 0 || stretch.isUndone) yield* add(stretch)
    yield* trim
    yield* index.save()
  })

  const remove = (name: string) =>
    Effect.map(disk.remove(name), () => {
      files.delete(name)
      index.delete(name)
    })

  const mayName = (account: string) => index.search(account, (file) => Mentions.accountsInRecording(game, file))

  return { mayName, remove, store, track }
}
