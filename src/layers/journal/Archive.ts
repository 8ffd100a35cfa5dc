/**
 * The archive: events that leave the write-ahead log go into per-room files, for replays, until retention removes them.
 */
import { Clock, Effect } from "effect"
import { FrameWriter } from "../../core/journal/Frames.ts"
import type { RecordedGame } from "../../core/journal/Recorded.ts"
import * as Records from "../../core/journal/Records.ts"
import * as Segment from "../../core/journal/Segment.ts"
import type { Stretch } from "../../core/journal/Stretch.ts"
import { archiveName, type Disk, type FileInfo, idOf, type Numbered } from "./Disk.ts"

/** How much of the archive to keep. The oldest files are removed first. The write-ahead log does not count. */
export type Keep = { readonly bytes: number } | { readonly days: number }

/** A room's archive is split into files of about this size, so that retention can remove the start of a long match. */
const fileBytesMax = 256 * 1024
const dayMs = 86_400_000

interface OpenFile {
  readonly name: string
  readonly writer: FrameWriter
  /** The seq of the file's last event. */
  readonly last: number
}

/** Never appends to a file of an earlier process, because its end may be torn. `nextNumber` numbers each new file. */
export const make = (
  disk: Disk,
  game: RecordedGame,
  keep: Keep,
  found: ReadonlyArray<Numbered>,
  nextNumber: () => number
) => {
  /** Ordered by time of last write, oldest first. */
  const files = new Map<string, FileInfo>(
    found.filter(({ id }) => id !== null).sort((a, b) => a.atMs - b.atMs).map((file) => [file.name, file])
  )
  const open = new Map<string, OpenFile>()

  const add = Effect.fnUntraced(function*(stretch: Stretch) {
    const id = idOf(stretch.to)
    let file = open.get(id)
    if (file === undefined || file.writer.size >= fileBytesMax || !files.has(file.name)) {
      file = { name: archiveName(nextNumber(), id), writer: new FrameWriter(), last: -1 }
    }
    const { name, writer } = file
    const records = [
      ...(writer.size === 0 ? [Records.headerOf(game)] : []),
      ...Records.ofSegment(Segment.of(game, stretch, file.last !== stretch.from.seq))
    ]
    // An interrupted write may or may not reach the disk, so the file is only reused after success.
    open.delete(id)
    yield* disk.append(name, writer.write(records.map((record) => Records.frameOf(game, record))))
    yield* disk.sync(name)
    yield* disk.close(name)
    open.set(id, { ...file, last: stretch.to.seq })
    files.delete(name)
    files.set(name, { name, bytes: writer.size, atMs: yield* Clock.currentTimeMillis })
  })

  const trim = Effect.gen(function*() {
    const nowMs = yield* Clock.currentTimeMillis
    let total = [...files.values()].reduce((sum, { bytes }) => sum + bytes, 0)
    for (const { atMs, bytes, name } of files.values()) {
      if ("bytes" in keep ? total <= keep.bytes : nowMs - atMs <= keep.days * dayMs) return
      yield* disk.remove(name)
      files.delete(name)
      total -= bytes
    }
  })

  /** Archives the events since the previous checkpoint, then applies retention. */
  return Effect.fnUntraced(function*(stretches: ReadonlyArray<Stretch>) {
    const going = new Set(stretches.map(({ to }) => idOf(to)))
    for (const id of open.keys()) if (!going.has(id)) open.delete(id)
    for (const stretch of stretches) if (stretch.length > 0) yield* add(stretch)
    yield* trim
  })
}
