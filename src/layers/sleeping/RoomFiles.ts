/** Finds, reads and removes a room's files, and keeps the index true to what it finds. */
import { Effect } from "effect"
import { hashOf, sleeperOf } from "../../core/storage/sleep/IndexEntry.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { Sleeper } from "../../protocol/Sleeper.ts"
import type { JournalError } from "../../services/storage/Journal.ts"
import type { Disk } from "../journal/Disk.ts"
import type * as ExpiredFiles from "./ExpiredFiles.ts"
import type { Loaded } from "./Loading.ts"
import * as Scanning from "./Scanning.ts"
import * as SleeperFile from "./SleeperFile.ts"

type Expired = Effect.Effect.Success<ReturnType<typeof ExpiredFiles.open>>

/** One room's files change one at a time. Rooms share this many locks. */
const lockCount = 16

export const make = (disk: Disk, { files, index, segments }: Loaded, expired: Expired) => {
  const locks = Array.from({ length: lockCount }, () => Effect.unsafeMakeSemaphore(1))

  /** A room that start-up took from the stored index enters `files` when it is first used. */
  const filesOf = (room: RoomId, key: string): Scanning.Files | undefined => {
    const entry = files.has(key) ? undefined : index.entry(room)
    if (entry?.file != null) files.set(key, { sleeper: sleeperOf(entry), name: entry.file, others: [] })
    return files.get(key)
  }
  const withFiles = <A>(room: RoomId, use: (key: string) => Effect.Effect<A, JournalError>) => {
    const key = SleeperFile.keyOf(room)
    return locks[parseInt(key.slice(0, 4), 16) % lockCount]!.withPermits(1)(Effect.suspend(() => use(key)))
  }

  const read = Effect.fnUntraced(function*(room: RoomId, key: string) {
    const [sleeper, stored] = [index.get(room), filesOf(room, key)]
    if (sleeper?.ended === true) {
      const kept = expired.find(sleeper)
      return SleeperFile.ofEnd(sleeper, kept && (yield* expired.read(kept.name)))
    }
    if (sleeper === undefined || stored === undefined) return null
    const file = SleeperFile.decode(yield* disk.read(stored.name))
    const isIntact = typeof file !== "string" && file.sleeper.room === room
    if (isIntact && hashOf(file.sleeper) === hashOf(sleeper)) return { ...file, sleeper }
    // An intact file that differs from its entry has been restored under the same name.
    files.set(key, { ...stored, sleeper: isIntact ? file.sleeper : null })
    if (index.get(room) === sleeper) {
      if (isIntact) index.set(file.sleeper, stored.name)
      else index.markDamaged(room)
    }
    segments.changed(room, true)
    if (isIntact) return file
    return yield* Effect.as(Effect.logError(Scanning.damaged(disk, stored.name)), null)
  })

  /** Removes the room's files and its entry, each if it `isMeant`. Null stands for a damaged file. */
  const remove = (room: RoomId, isMeant: (sleeper: Sleeper | null) => boolean): Effect.Effect<void, JournalError> =>
    withFiles(
      room,
      Effect.fnUntraced(function*(key) {
        const stored = filesOf(room, key)
        if (stored !== undefined && isMeant(stored.sleeper)) {
          for (const name of [...stored.others, stored.name]) yield* disk.remove(name)
          files.delete(key)
        }
        if (index.entry(room) === undefined || !isMeant(index.get(room) ?? null)) return
        segments.changed(room, true)
        index.delete(room)
      })
    )

  return { filesOf, read, remove, withFiles }
}
