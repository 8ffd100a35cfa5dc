/**
 * The files of the write-ahead log. Each starts with a checkpoint; the previous file is removed once that is synced and
 * archived.
 */
import { Effect } from "effect"
import { FrameWriter } from "../../core/journal/Frames.ts"
import type { RecordedGame } from "../../core/journal/Recorded.ts"
import * as Records from "../../core/journal/Records.ts"
import type { Stretch } from "../../core/journal/Stretch.ts"
import type { WriteAhead } from "../../core/journal/WriteAhead.ts"
import * as Archive from "./Archive.ts"
import { type Disk, logName, type Numbered } from "./Disk.ts"

export const make = (disk: Disk, game: RecordedGame, keep: Archive.Keep, found: ReadonlyArray<Numbered>) => {
  let number = found.at(-1)?.number ?? 0
  const archive = Archive.make(disk, game, keep, found, () => ++number)
  const names = found.filter(({ id }) => id === null).map(({ name }) => name)
  /** If the node stops before these are archived, its last checkpoint archives them. */
  let unarchived: ReadonlyArray<Stretch> = []
  let writer = new FrameWriter()
  const bytesOf = (records: ReadonlyArray<Records.Record>) =>
    writer.write(records.map((record) => Records.frameOf(game, record)))

  return {
    write: (records: ReadonlyArray<Records.Record>) => disk.append(names.at(-1)!, bytesOf(records)),
    sync: Effect.suspend(() => disk.sync(names.at(-1)!)),
    /** Starts the next file. Returns the slow remainder of the work, which writes need not wait for. */
    checkpoint: Effect.fnUntraced(function*(log: WriteAhead) {
      const { records, stretches } = log.checkpoint()
      unarchived = [...unarchived, ...stretches]
      const [older, name] = [[...names], logName(++number)]
      writer = new FrameWriter()
      yield* disk.append(name, bytesOf([Records.headerOf(game), ...records]))
      names.push(name)
      return Effect.all([
        disk.sync(name),
        Effect.map(archive(unarchived), () => unarchived = []),
        Effect.forEach(older, (old) => Effect.map(disk.remove(old), () => names.shift()))
      ], { discard: true })
    })
  }
}
