/** Builds the index at start-up: from its stored segments, and from the files that those do not cover. */
import { Effect } from "effect"
import { damagedHash, hashOf, type IndexEntry, sleeperOf } from "../../../core/storage/sleep/IndexEntry.ts"
import type { Outranks } from "../../../core/storage/sleep/Marks.ts"
import { SleeperIndex } from "../../../core/storage/sleep/SleeperIndex.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { Disk } from "../journal/Disk.ts"
import { namesIn, narrowed } from "./Directory.ts"
import { IndexFiles } from "./IndexFiles.ts"
import { scan } from "./Scanning.ts"
import * as SleeperFile from "./SleeperFile.ts"

export type Loaded = Effect.Effect.Success<ReturnType<typeof load>>

const reportedFrom = 2_000

/** `journaled` are the rooms that the journal knows. It gives up its copy for a file, so those files are always read. */
export const load = Effect.fnUntraced(
  function*(disk: Disk, game: AnyGame, outranks: Outranks, journaled: ReadonlyArray<RoomId>) {
    const index = new SleeperIndex(game.version)
    const segments = new IndexFiles(disk, index)
    const unread = new Set(yield* namesIn(disk))
    let lastNumber = 0
    const buckets = yield* segments.load(unread, (entry) => {
      // A new file must not take the name in an outdated entry.
      lastNumber = Math.max(lastNumber, SleeperFile.numberIn(entry.file!))
      return SleeperFile.isRelated(game, entry)
    })

    const keys = new Set(journaled.map(SleeperFile.keyOf))
    // Only a scan can choose between several files of one room.
    const doubtful = new Set([...keys, ...[...unread].flatMap((name) => SleeperFile.parseName(name)?.key ?? [])])
    const reread = new Map<string, IndexEntry>()
    buckets.forEach((entries, bucket) => {
      for (const entry of entries) {
        if (entry.hash === damagedHash || doubtful.has(SleeperFile.keyIn(entry.file!))) reread.set(entry.file!, entry)
        else index.add(bucket, entry)
      }
    })

    const names = [...unread, ...reread.keys()]
    if (doubtful.size >= reportedFrom) {
      yield* Effect.annotateLogs(Effect.logInfo("indexing sleeping rooms"), {
        rooms: doubtful.size,
        directory: disk.place
      })
    }
    const { files, ...found } = yield* scan(narrowed(disk, names), game, outranks, keys)
    for (const { name, others, sleeper } of files.values()) {
      for (const own of [name, ...others]) unread.delete(own)
      const entry = reread.get(name)
      const known = sleeper ?? (entry ? sleeperOf(entry) : SleeperFile.sleeperIn(yield* disk.read(name)))
      if (known === null) continue
      index.set(known, name)
      if (sleeper === null) index.markDamaged(known.room)
      if (entry?.hash === (sleeper === null ? damagedHash : hashOf(sleeper))) reread.delete(name)
      else segments.changed(known.room, false)
    }
    for (const { room } of reread.values()) segments.changed(room, true)
    return {
      index,
      segments,
      files,
      losers: found.losers,
      reserved: found.reserved,
      strays: found.names.filter((name) => unread.has(name)),
      lastNumber: Math.max(lastNumber, found.lastNumber)
    }
  }
)
