/** The places where a node keeps copies of matches, apart from the rooms that are in play or asleep. */
import { Effect } from "effect"
import * as LogReader from "../../../core/storage/journal/LogReader.ts"
import * as Mentions from "../../../core/storage/journal/Mentions.ts"
import * as Records from "../../../core/storage/journal/Records.ts"
import * as Redaction from "../../../core/storage/journal/Redaction.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { MatchRef } from "../../../protocol/Deletion.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { Search } from "../../../protocol/PortMessage.ts"
import type { DesyncReportsService } from "../../../services/storage/DesyncReports.ts"
import type { JournalError } from "../../../services/storage/Journal.ts"
import { isFinal } from "../../../upgrade/Journal.ts"
import { type Disk, matchOf, numbered, replace, roomOf } from "../journal/Disk.ts"
import type { Storage } from "../journal/Storage.ts"
import { namesIn, narrowed } from "../sleeping/Directory.ts"
import * as SleeperFile from "../sleeping/SleeperFile.ts"

export interface Remains {
  readonly find: (search: Search) => Effect.Effect<ReadonlyArray<MatchRef>, JournalError>
  /** Removes the deleted matches that have had these names. */
  readonly remove: (rooms: Set<RoomId>, isDeleted: (match: MatchRef) => boolean) => Effect.Effect<void, JournalError>
}

const collect = <A>(
  all: ReadonlyArray<A>,
  find: (one: A) => ReturnType<Remains["find"]>
): ReturnType<Remains["find"]> => Effect.map(Effect.forEach(all, find, { concurrency: 4 }), (found) => found.flat())

const recorded = (id: string): MatchRef => ({ room: roomOf(id), seed: parseInt(matchOf(id).slice(-8), 16) })

/** Replays, undone histories, and the logs that were set aside. A checkpoint empties the write-ahead log into these. */
export const inJournal = (game: AnyGame, { checkpoint, disk, mayName, remove }: Storage): Remains => {
  /** The logs that were set aside, and these rooms' files in the archive, which may be far too large to list. */
  const filesOf = Effect.fnUntraced(function*(rooms: ReadonlySet<RoomId>) {
    const names = (yield* namesIn(disk)).filter((name) => rooms.size > 0 || !name.endsWith(".room"))
    const wanted = numbered(names.map((name) => ({ name, bytes: 0, atMs: 0 })))
      .filter(({ id, kind }) => kind === "room" ? rooms.has(roomOf(id)) : kind !== "log")
    return numbered(yield* narrowed(disk, wanted.map(({ name }) => name)).list)
  })
  const inLog = (name: string, search: Search) =>
    Effect.map(disk.read(name), (bytes) => Mentions.inLog(game, LogReader.open(bytes), search))

  /** An erase searches several times, and an attempt that has timed out must not start from the beginning. */
  let last = { account: "", byFile: new Map<string, ReadonlyArray<MatchRef>>() }
  const findAccount = Effect.fnUntraced(function*(account: string) {
    if (last.account !== account) last = { account, byFile: new Map() }
    const { byFile } = last
    yield* checkpoint
    const inArchive = yield* collect(
      yield* mayName(account),
      (name) => Effect.map(disk.read(name), (file) => Mentions.inRecording(game, file, { account }))
    )
    const inLogs = yield* collect(yield* filesOf(new Set()), ({ bytes, name }) => {
      const known = byFile.get(`${name} ${bytes}`)
      if (known !== undefined) return Effect.succeed(known)
      return Effect.tap(inLog(name, { account }), (matches) => byFile.set(`${name} ${bytes}`, matches))
    })
    return [...inArchive, ...inLogs]
  })

  const redact = Effect.fnUntraced(function*(name: string, ...[rooms, isDeleted]: Parameters<Remains["remove"]>) {
    const bytes = yield* disk.read(name)
    const log = LogReader.open(bytes)
    const last = log.frames.at(-1)?.body
    const unread = bytes.subarray(last === undefined ? 0 : last.byteOffset + last.length - bytes.byteOffset)
    let isAffected = unread.length > 4 && [...rooms].some((room) => Mentions.namesRoom(unread, room))
    for (const { match } of Redaction.statesIn(log)) isAffected ||= match !== null && isDeleted(match)
    if (!isAffected) return
    const rest = Redaction.without(game, log, isDeleted, !isFinal(log))
    if (rest !== null) return yield* replace(disk, name, rest)
    yield* Effect.logWarning(
      `${name} in ${disk.place} holds a deleted room, and moves of other rooms that only version ` +
        `${log.header?.version} of the game can read. Remove the file once you no longer need those rooms.`
    )
  })

  return {
    find: (search) =>
      "account" in search ?
        findAccount(search.account) :
        Effect.flatMap(filesOf(new Set([search.room])), (all) =>
          collect(
            all,
            ({ id, kind, name }) => kind === "room" ? Effect.succeed([recorded(id)]) : inLog(name, search)
          )),
    remove: Effect.fnUntraced(function*(rooms, isDeleted) {
      yield* checkpoint
      for (const { id, kind, name } of yield* filesOf(rooms)) {
        if (kind !== "room") yield* redact(name, rooms, isDeleted)
        else if (isDeleted(recorded(id))) yield* remove(name)
      }
    })
  }
}

/** Expired, undone and damaged copies of sleeping rooms, and the files of other versions. `disk` lists only those. */
export const inSleep = (disk: Disk): Remains => {
  const stateIn = (name: string) =>
    Effect.map(disk.read(name), (bytes) => {
      const file = name.endsWith(".expired") ? SleeperFile.copyIn(bytes, 0) ?? "damaged" : SleeperFile.decode(bytes)
      return bytes.length === 0 ? null : typeof file === "string" ? "unreadable" : file.state
    })
  const keyIn = (name: string): string | undefined => /^([0-9a-f]{32})\.v\d/.exec(name)?.[1]
  const files = Effect.map(disk.list, (all) => all.map(({ name }) => name).filter(keyIn))

  return {
    find: Effect.fnUntraced(function*(search) {
      const key = "room" in search ? SleeperFile.keyOf(search.room) : ""
      return yield* collect(
        (yield* files).filter((name) => name.startsWith(key)),
        (name) =>
          Effect.map(stateIn(name), (state) =>
            state === "unreadable"
              ? "room" in search ? [search] : []
              : Mentions.distinct(state !== null && Mentions.isFound(search, state) ? [state] : []))
      )
    }),
    remove: Effect.fnUntraced(function*(rooms, isDeleted) {
      const byKey = new Map([...rooms].map((room) => [SleeperFile.keyOf(room), room]))
      for (const name of yield* files) {
        const room = byKey.get(keyIn(name)!)
        const state = room === undefined ? null : yield* stateIn(name)
        if (state !== null && isDeleted(state === "unreadable" ? { room: room! } : state)) yield* disk.remove(name)
      }
    })
  }
}

/** Nodes without a data directory share the reports of all games. */
export const inDesyncReports = (game: AnyGame, { retain }: Required<DesyncReportsService>): Remains => {
  const isOwn = (report: Uint8Array): boolean => Records.headerIn(report)?.game === game.name
  return {
    find: Effect.fnUntraced(function*(search) {
      const found: Array<MatchRef> = []
      yield* retain((report) => {
        if (isOwn(report)) found.push(...Mentions.inRecording(game, report, search))
        return true
      })
      return found
    }),
    remove: (_, isDeleted) =>
      retain((report) => !isOwn(report) || !Mentions.statesOf(Records.read(null, report).records).some(isDeleted))
  }
}
