/** Reads a journal's recordings. That is possible while a node is writing. */
import { Effect } from "effect"
import { type Played, splitByRules } from "../../../core/diagnosis/replay/Changes.ts"
import { isSame, rulesOf } from "../../../core/host/RulesId.ts"
import type { RecordedGame } from "../../../core/room/Recorded.ts"
import { matchesIn } from "../../../core/storage/journal/LogReader.ts"
import * as Records from "../../../core/storage/journal/Records.ts"
import * as Segment from "../../../core/storage/journal/Segment.ts"
import type { Header, Recording } from "../../../protocol/Journal.ts"
import type { JournalError } from "../../../services/storage/Journal.ts"
import * as Earlier from "../../../upgrade/Journal.ts"
import { withRules } from "../../../upgrade/Room.ts"
import { type Disk, idOf, matchOf, type Numbered, numbered, roomOf } from "./Disk.ts"
import { checkFormat, readLog, type StoredLog } from "./StoredLog.ts"

/** See `Journal.recordings`. */
export const recordings = Effect.fnUntraced(function*(disk: Disk) {
  const all = new Map<string, Recording>()
  const add = (id: string, { atMs, bytes }: Numbered, note: Recording["note"]) => {
    const before = all.get(id)
    const newest = Math.max(atMs, before?.atMs ?? 0)
    all.set(id, { ...before, id, atMs: newest, bytes: bytes + (before?.bytes ?? 0), ...(note && { note }) })
  }
  for (const file of numbered(yield* disk.list)) {
    const { id, kind, number } = file
    if (kind === "log") continue
    if (kind === "room") add(id, file, matchOf(id) === id ? undefined : "undone")
    else {
      const ids = new Set(matchesIn(yield* readLog(disk, file)).map(idOf))
      const continued = yield* Earlier.continued(disk, number)
      for (const match of ids.size > 0 ? ids : [`unreadable-${number}`]) {
        add(match, file, kind === "kept" || (kind === "aside" && continued.has(roomOf(match))) ? undefined : kind)
      }
    }
  }
  return [...all.values()].sort((a, b) => b.atMs - a.atMs)
})

const playedIn = (
  header: Header,
  segments: ReadonlyArray<Segment.Segment>
): ReadonlyArray<Played> =>
  segments.map(({ from, ...rest }) => ({ ...rest, header, from: from && withRules(from, header.version) }))

const ofArchive = Effect.fnUntraced(function*(disk: Disk, { name }: Numbered) {
  const bytes = yield* disk.read(name)
  const header = Records.headerIn(bytes)
  const { ending, records } = Records.read(null, bytes)
  yield* checkFormat(disk, name, header)
  if (ending === "damaged") {
    yield* Effect.logWarning(`${name} in ${disk.place} is damaged after ${records.length} records.`)
  }
  if (header === null) return []
  return playedIn(header, Records.segmentsIn(records))
})

/** The last ticks of a kept log were dropped when it was continued. */
const ofLog = Effect.fnUntraced(function*(game: RecordedGame, file: StoredLog, match: string) {
  const room = roomOf(match)
  const { failures, log } = Earlier.restore(game, [file], { room, hasLastTicks: file.kind !== "kept" })
  if (failures.has(room) && idOf(log.newestOf(room)!) === match) {
    yield* Effect.logWarning(`The rules fail at events of ${match} in ${file.name} with ${failures.get(room)}`)
  }
  const stretches = log.checkpoint().stretches.filter(({ length, to }) => length > 0 && idOf(to) === match)
  return playedIn(file.header!, stretches.map((stretch) => Segment.of(game, stretch, true)))
})

/**
 * A recording's segments under all rules, in the order of their writes, and the versions of logs that no game can read.
 * `games` has at least one.
 */
export const written = Effect.fnUntraced(function*(disk: Disk, games: ReadonlyArray<RecordedGame>, id: string) {
  const match = matchOf(id)
  const segments: Array<Played> = []
  const unread: Array<number> = []
  const segmentsOf = (file: StoredLog): Effect.Effect<ReadonlyArray<Played>> => {
    const { hasEvents, header } = file
    if (header === null || !hasEvents) return Effect.succeed([])
    const able = games.filter((game) => Records.misfitOf(game, header) === null)
    const game = able.find((one) => isSame(rulesOf(one), Records.rulesIn(header))) ?? able.at(-1)
    if (game === undefined && matchesIn(file).some((state) => idOf(state) === match)) unread.push(header.version)
    return game === undefined ? Effect.succeed([]) : ofLog(game, file, match)
  }

  // Read the log first: any event that leaves it meanwhile is then already in the archive.
  const current = numbered(yield* disk.list).filter(({ kind }) => kind === "log")
  const logs = yield* Effect.forEach(current, (file) => readLog(disk, file))
  for (const { header, name } of logs) yield* checkFormat(disk, name, header)
  const files = numbered(yield* disk.list)
  // An undone history shares the match's files up to its own.
  for (const file of id === match ? files : files.slice(0, 1 + files.findLastIndex((one) => one.id === id))) {
    if (file.kind === "kept") segments.push(...yield* segmentsOf(yield* readLog(disk, file)))
    else if (file.id === id || file.id === match) segments.push(...yield* ofArchive(disk, file))
  }
  if (id !== match) return { segments, unread }
  for (const file of logs) segments.push(...yield* segmentsOf(file))
  // A moved log holds the last seconds of its matches, unless they were continued.
  for (const file of files.filter(({ kind }) => kind === "aside" || kind === "damaged" || kind === "replaced")) {
    const last = segments.at(-1)?.last ?? 0
    segments.push(...(yield* segmentsOf(yield* readLog(disk, file))).filter(({ first }) => first > last))
  }
  return { segments, unread }
})

/** See `Journal.read`. */
export const read = (
  disk: Disk,
  game: RecordedGame,
  id: string
): Effect.Effect<ReadonlyArray<Segment.Segment>, JournalError> =>
  Effect.map(
    written(disk, [game], id),
    ({ segments }) => splitByRules([game], segments).findLast((part) => part.game !== undefined)?.segments ?? []
  )
