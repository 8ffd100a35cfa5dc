/**
 * A node's sleeping rooms: one file each, and an index in memory. A room's entry is only ever replaced by one that
 * outranks it, so copies may arrive from any node, in any order and any number of times.
 */
import { Effect } from "effect"
import type { RoomState } from "../../core/Room.ts"
import * as Expiry from "../../core/sleep/Expiry.ts"
import type { Outranks } from "../../core/sleep/Marks.ts"
import { SleeperIndex } from "../../core/sleep/SleeperIndex.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { ExpiredCopy } from "../../protocol/ExpiredCopy.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { Mark, Sleeper } from "../../protocol/Sleeper.ts"
import type { JournalError, JournalService } from "../../services/Journal.ts"
import type { Keep } from "../journal/Archive.ts"
import { appendSynced, type Disk } from "../journal/Disk.ts"
import { usualKeep } from "../journal/JournalOver.ts"
import * as ExpiredFiles from "./ExpiredFiles.ts"
import type { Barred } from "./Reopening.ts"
import * as RetiredFiles from "./RetiredFiles.ts"
import * as Scanning from "./Scanning.ts"
import * as SleeperFile from "./SleeperFile.ts"

type File = SleeperFile.SleeperFile

export type SleepStore = Effect.Effect.Success<ReturnType<typeof open>>

/** One room's files change one at a time. Rooms share this many locks. */
const lockCount = 16

/** The copy to keep before an expired room's end replaces its file: the one that came with the end, or else that file. */
const copyFor = Effect.fnUntraced(function*(disk: Disk, game: AnyGame, end: File, before?: Scanning.Files) {
  const { room, savedAtMs, seed } = end.sleeper
  const sent = SleeperFile.copyIn(end.bytes, 1)
  if (sent?.state.room === room && sent.state.seed === seed) return sent
  const old = before?.sleeper?.seed === seed ? SleeperFile.decode(yield* disk.read(before.name)) : "none"
  return typeof old === "string" ? null : old.state && Expiry.copyOf(game, old.sleeper.version, old.state, savedAtMs)
})

/** Whether the file shows that its room has outlived the copy. */
const supersedes = (game: AnyGame, { sleeper, state }: File, copy: ExpiredFiles.Entry): boolean =>
  sleeper.seq > copy.seq && sleeper.why !== "expired" && (state === null || !Expiry.isExpiring(game, state))

export const open = Effect.fnUntraced(
  function*(disk: Disk, game: AnyGame, outranks: Outranks, journal: JournalService["found"], keep: Keep = usualKeep) {
    const clock = yield* Effect.clock
    const journaled = [...journal.rooms, ...journal.ends].map(({ room }) => room)
    const { files, names, ...found } = yield* Scanning.scan(
      disk,
      game,
      outranks,
      new Set(journaled.map(SleeperFile.keyOf))
    )
    const index = new SleeperIndex()
    for (const { sleeper } of files.values()) if (sleeper !== null) index.set(sleeper)
    const locks = Array.from({ length: lockCount }, () => Effect.unsafeMakeSemaphore(1))
    const expired = yield* ExpiredFiles.open(disk, game, names)
    let number = found.lastNumber

    const withFiles = <A>(room: RoomId, use: (key: string) => Effect.Effect<A, JournalError>) => {
      const key = SleeperFile.keyOf(room)
      return locks[parseInt(key.slice(0, 4), 16) % lockCount]!.withPermits(1)(Effect.suspend(() => use(key)))
    }
    const wins = (mark: Mark, other: Mark | null | undefined): boolean => other == null || outranks(mark, other)

    const write = Effect.fnUntraced(function*(key: string, file: File) {
      const { sleeper } = file
      const before = files.get(key)
      const isExpiry = sleeper.ended && sleeper.why === "expired" && !outranks(before?.sleeper ?? sleeper, sleeper)
      const copy = isExpiry ? yield* copyFor(disk, game, file, before) : null
      if (copy !== null) yield* expired.keep(copy)
      if (!wins(sleeper, before?.sleeper)) return
      if (before !== undefined) yield* RetiredFiles.keep(disk, game, before, file)
      const { bytes } = isExpiry ? SleeperFile.ofEnd(sleeper) : file
      const { name } = SleeperFile.named(key, sleeper.version, ++number)
      yield* Effect.tapError(appendSynced(disk, name, bytes), () => Effect.ignore(disk.remove(name)))
      const others = before?.others ?? []
      files.set(key, { sleeper, name, others })
      if (wins(sleeper, index.get(sleeper.room))) index.set(sleeper)
      if (before !== undefined) yield* disk.remove(before.name)
      const kept = expired.find(sleeper)
      if (kept !== undefined && supersedes(game, file, kept)) yield* expired.remove(kept)
    })

    const read = Effect.fnUntraced(function*(room: RoomId, key: string) {
      const [sleeper, stored] = [index.get(room), files.get(key)]
      if (sleeper?.ended === true) {
        const kept = expired.find(sleeper)
        return SleeperFile.ofEnd(sleeper, kept && (yield* expired.read(kept.name)))
      }
      if (sleeper === undefined || stored === undefined) return null
      const file = SleeperFile.decode(yield* disk.read(stored.name))
      if (typeof file !== "string") return { ...file, sleeper }
      files.set(key, { ...stored, sleeper: null })
      if (index.get(room) === sleeper) index.delete(room)
      return yield* Effect.as(Effect.logError(Scanning.damaged(disk, stored.name)), null)
    })

    const forget = Effect.fnUntraced(function*(sleeper: Sleeper, key: string) {
      const stored = files.get(key)
      if (stored?.sleeper !== sleeper) return
      for (const name of [...stored.others, stored.name]) yield* disk.remove(name)
      files.delete(key)
      if (index.get(sleeper.room) === sleeper) index.delete(sleeper.room)
    })

    return {
      index,
      outranks,
      expired,
      /** The latest state of each awake room that is not expiring. */
      unexpired: new Map<RoomId, RoomState>(),
      keepExpired: (copy: ExpiredCopy) => withFiles(copy.state.room, () => expired.keep(copy)),
      /** The names of the directory's other files at start-up. */
      strays: names.filter((name) => SleeperFile.parseName(name) === null),
      isWhole: [...files.values()].every(({ sleeper }) => sleeper !== null),
      /** Set if this node knows of a later state of the room than it can open. The room must then stay closed. */
      gapIn: (room: RoomId): Barred | null =>
        index.get(room) === undefined && files.get(SleeperFile.keyOf(room))?.sleeper === null
          ? { reason: "no-room", detail: `The saved state of room "${room}" is damaged.` }
          : null,
      /** Stores the file durably, unless this node has one that is as new. */
      keep: (file: File) => withFiles(file.sleeper.room, (key) => write(key, file)),
      /** The room's file, whose `sleeper` is the index entry that it was read for. Null if it is missing or damaged. */
      read: (room: RoomId): Effect.Effect<File | null, JournalError> => withFiles(room, (key) => read(room, key)),
      /** Enters a room's end into the index at once. The caller must `keep` the result, which is null if it is no news. */
      end: (mark: Mark): File | null => {
        const sleeper = SleeperFile.endOf(game, mark, clock.unsafeCurrentTimeMillis())
        if (!wins(sleeper, index.get(mark.room))) return null
        index.set(sleeper)
        return SleeperFile.ofEnd(sleeper)
      },
      /** Removes what is left of the rooms that ended long ago. */
      tidy: Effect.gen(function*() {
        const wallMs = clock.unsafeCurrentTimeMillis()
        for (const copy of expired.outdated(wallMs)) yield* withFiles(copy.room, () => expired.remove(copy))
        for (const sleeper of index.forgotten(wallMs)) yield* withFiles(sleeper.room, (key) => forget(sleeper, key))
        yield* RetiredFiles.trim(disk, keep)
      })
    }
  }
)
