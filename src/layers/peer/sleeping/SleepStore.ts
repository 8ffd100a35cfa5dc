/**
 * A node's sleeping rooms: one file each, and an index. A room's entry is only ever replaced by one that
 * outranks it, so copies may arrive from any node, in any order and any number of times.
 */
import { Effect } from "effect"
import * as Expiry from "../../../core/host/Expiry.ts"
import type { RoomProblem } from "../../../core/replication/updates/ClosedRoom.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { type Keep, usualKeep } from "../../../core/storage/Keep.ts"
import { hashOf, type IndexEntry, sleeperOf } from "../../../core/storage/sleep/IndexEntry.ts"
import type { Outranks } from "../../../core/storage/sleep/Marks.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { ExpiredCopy } from "../../../protocol/ExpiredCopy.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { accountsOf } from "../../../protocol/Listing.ts"
import type { Mark, Sleeper } from "../../../protocol/Sleeper.ts"
import type { JournalError, JournalService } from "../../../services/storage/Journal.ts"
import { appendSynced, type Disk } from "../journal/Disk.ts"
import { narrowed } from "./Directory.ts"
import * as ExpiredFiles from "./ExpiredFiles.ts"
import type { Loaded } from "./Loading.ts"
import * as Loading from "./Loading.ts"
import * as RetiredFiles from "./RetiredFiles.ts"
import * as Scanning from "./Scanning.ts"
import * as SleeperFile from "./SleeperFile.ts"

type Expired = Effect.Effect.Success<ReturnType<typeof ExpiredFiles.open>>

/** One room's files change one at a time. Rooms share this many locks. */
const lockCount = 16

/** Finds, reads and removes a room's files, and keeps the index true to what it finds. */
const makeRoomFiles = (disk: Disk, game: AnyGame, { files, index, segments }: Loaded, expired: Expired) => {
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
    const sleeper = index.get(room)
    const stored = filesOf(room, key)
    if (sleeper?.ended === true) {
      const kept = expired.find(sleeper)
      return SleeperFile.ofEnd(sleeper, kept && (yield* expired.read(kept.name)))
    }
    if (sleeper === undefined || stored === undefined) return null
    const file = SleeperFile.open(game, yield* disk.read(stored.name))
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

type File = SleeperFile.SleeperFile

export type SleepStore = Effect.Effect.Success<ReturnType<typeof open>>

/** The copy to keep before an expired room's end replaces its file: the one that came with the end, or else that file. */
const copyFor = Effect.fnUntraced(function*(disk: Disk, game: AnyGame, end: File, before?: Scanning.Files) {
  const { room, savedAtMs, seed } = end.sleeper
  const sent = SleeperFile.openCopy(game, end.bytes, 1)
  if (sent?.state.room === room && sent.state.seed === seed) return sent
  const old = before?.sleeper?.seed === seed ? SleeperFile.open(game, yield* disk.read(before.name)) : "none"
  return typeof old === "string" ? null : old.state && Expiry.copyOf(game, old.sleeper.version, old.state, savedAtMs)
})

/** Whether the file shows that its room has outlived the copy. */
const supersedes = (game: AnyGame, { sleeper, state }: File, copy: ExpiredFiles.Entry): boolean =>
  sleeper.seq > copy.seq && sleeper.why !== "expired" && (state === null || !Expiry.isExpiring(game, state))

/** Whether the stored index may name an account that the room no longer has. */
const dropsAccounts = (before: Sleeper | null, next: Sleeper): boolean => {
  if (next.ended === true || before?.seed !== next.seed) return true
  const kept = new Set(next.listing === null ? [] : accountsOf(next.listing))
  return before.listing !== null && accountsOf(before.listing).some((id) => !kept.has(id))
}

export const open = Effect.fnUntraced(
  function*(disk: Disk, game: AnyGame, outranks: Outranks, journal: JournalService["found"], keep: Keep = usualKeep) {
    const clock = yield* Effect.clock
    const journaled = [...journal.rooms, ...journal.ends].map(({ room }) => room)
    const found = yield* Loading.load(disk, game, outranks, journaled)
    const { files, index, segments, strays } = found
    const rest = narrowed(disk, strays)
    const expired = yield* ExpiredFiles.open(rest, game, strays)
    const { filesOf, read, remove, withFiles } = makeRoomFiles(disk, game, found, expired)
    let number = found.lastNumber
    for (const name of found.losers) {
      const file = SleeperFile.decode(yield* disk.read(name))
      if (typeof file === "string") continue
      // A full disk must not prevent the start. The file then stays, and the next start tries again.
      yield* Effect.ignore(Effect.zipRight(RetiredFiles.keepLoser(rest, file), disk.remove(name)))
    }

    /** Nothing is stored of a room for which `isDeleted` holds. Replace the function to use it. */
    const deletions = { isDeleted: (_: Pick<Mark, "room" | "seed">): boolean => false }

    const wins = (mark: Mark, other: Mark | null | undefined): boolean => other == null || outranks(mark, other)

    const write = Effect.fnUntraced(function*(key: string, file: File) {
      const { sleeper } = file
      if (deletions.isDeleted(sleeper)) return
      const before = filesOf(sleeper.room, key)
      const isExpiry = sleeper.ended && sleeper.why === "expired" && !outranks(before?.sleeper ?? sleeper, sleeper)
      const copy = isExpiry ? yield* copyFor(disk, game, file, before) : null
      if (copy !== null) yield* expired.keep(copy)
      if (!wins(sleeper, before?.sleeper)) return
      if (before !== undefined) yield* RetiredFiles.keep(rest, game, before, file)
      const { bytes } = isExpiry ? SleeperFile.ofEnd(sleeper) : file
      const { name } = SleeperFile.named(key, sleeper.version, ++number)
      yield* Effect.tapError(appendSynced(disk, name, bytes), () => Effect.ignore(disk.remove(name)))
      const others = before?.others ?? []
      files.set(key, { sleeper, name, others })
      const latest = index.get(sleeper.room)
      if (latest === undefined || !outranks(latest, sleeper)) index.set(sleeper, name)
      segments.changed(sleeper.room, before !== undefined && dropsAccounts(before.sleeper, sleeper))
      if (before !== undefined) yield* disk.remove(before.name)
      const kept = expired.find(sleeper)
      if (kept !== undefined && supersedes(game, file, kept)) yield* expired.remove(kept)
    })

    return Object.assign(deletions, {
      index,
      outranks,
      expired,
      /** The entries that this version has failed to open. Each counts only while it is in the index. */
      closed: new Map<RoomId, Sleeper>(),
      /** The latest state of each awake room that is not expiring. */
      unexpired: new Map<RoomId, RoomState>(),
      keepExpired: (copy: ExpiredCopy) =>
        withFiles(copy.state.room, () => deletions.isDeleted(copy.state) ? Effect.void : expired.keep(copy)),
      reserved: found.reserved,
      /** The names of the directory's other files at start-up. */
      strays,
      /** The directory without the index and the files of these rooms, so that it is cheap to list. */
      rest,
      remove,
      saveIndex: segments.save,
      /** Whether this process has used the entry's file. */
      isVerified: ({ file }: IndexEntry): boolean => file === null || files.has(SleeperFile.keyIn(file)),
      isWhole: [...files.values()].every(({ sleeper }) => sleeper !== null),
      /** Set if this node knows of a later state of the room than it can open. The room must then stay closed. */
      gapIn: (room: RoomId): RoomProblem | null => {
        if (index.get(room) !== undefined || files.get(SleeperFile.keyOf(room))?.sleeper !== null) return null
        const detail = `The saved state of room "${room}" is damaged.`
        return { reason: "unloadable", notice: detail, detail }
      },
      /** Stores the file durably, unless this node has one that is as new. */
      keep: (file: File) => withFiles(file.sleeper.room, (key) => write(key, file)),
      /** The room's file, whose `sleeper` is the index entry that it was read for. Null if it is missing or damaged. */
      read: (room: RoomId): Effect.Effect<File | null, JournalError> => withFiles(room, (key) => read(room, key)),
      /** Enters a room's end into the index at once. The caller must `keep` the result, which is null if it is no news. */
      end: (mark: Mark): File | null => {
        const sleeper = SleeperFile.endOf(game, mark, clock.unsafeCurrentTimeMillis())
        if (deletions.isDeleted(mark) || !wins(sleeper, index.get(mark.room))) return null
        filesOf(mark.room, SleeperFile.keyOf(mark.room))
        index.set(sleeper)
        return SleeperFile.ofEnd(sleeper)
      },
      /** Removes what is left of the rooms that ended long ago. */
      tidy: Effect.gen(function*() {
        const wallMs = clock.unsafeCurrentTimeMillis()
        for (const copy of expired.outdated(wallMs)) yield* withFiles(copy.room, () => expired.remove(copy))
        for (const sleeper of index.forgotten(wallMs)) yield* remove(sleeper.room, (one) => one === sleeper)
        yield* RetiredFiles.trim(rest, keep)
      })
    })
  }
)
