/** Reads a journal's files, at start-up and for replays. Replays can be read while a node is writing. */
import { Effect } from "effect"
import type { RecordedGame } from "../../core/journal/Recorded.ts"
import * as Records from "../../core/journal/Records.ts"
import * as Segment from "../../core/journal/Segment.ts"
import { WriteAhead } from "../../core/journal/WriteAhead.ts"
import type { RoomSnapshot } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { formatVersion, type Recording } from "../../protocol/Journal.ts"
import { JournalError } from "../../services/Journal.ts"
import { type Disk, idOf, matchOf, type Numbered, numbered, roomOf } from "./Disk.ts"
import * as RoomLists from "./RoomLists.ts"

export interface File extends Numbered {
  readonly content: Uint8Array
  /** Why this game cannot use the file, as the end of a sentence. It has no records then. */
  readonly misfit: string | null
  /** The rooms whose states this game rejects, in a log whose other rooms it can continue. */
  readonly misfits: ReadonlyArray<RoomId>
  readonly isOtherFormat: boolean
  readonly records: ReadonlyArray<Records.Record>
  /** Whether bytes changed after they were written. A torn end is no damage: every power cut leaves one. */
  readonly isDamaged: boolean
  /** Its snapshots, even if it does not fit the game. */
  readonly snapshots: () => ReadonlyArray<RoomSnapshot>
}

export const readFile = Effect.fnUntraced(function*(disk: Disk, game: RecordedGame, file: Numbered) {
  const content = yield* disk.read(file.name)
  const header = Records.headerIn(content)
  const snapshots = () => Records.snapshotsIn(content)
  const base = { ...file, content, snapshots, isOtherFormat: header !== null && header.format !== formatVersion }
  const unfit = (misfit: string): File => ({ ...base, misfit, misfits: [], records: [], isDamaged: false })
  const misfit = header && Records.misfitOf(game, header)
  if (misfit !== null) return unfit(misfit)
  const { ending, records } = Records.read(game, content, file.kind === "room" ? "segments" : "log")
  const misfits = new Set(records.flatMap((one) => one._tag === "unreadable" && one.isMisfit ? [one.room] : []))
  const hasOthers = records.some((one) => one._tag === "snapshot" && !misfits.has(one.state.room))
  // A log that was set aside returns only when all its rooms fit.
  if (misfits.size > 0 && !(hasOthers && file.kind === "log")) {
    return unfit(`holds a state that does not match the State schema of this ${game.name}`)
  }
  return { ...base, misfit: null, misfits: [...misfits], records, isDamaged: ending === "damaged" } satisfies File
})

export const checkFormat = (disk: Disk, { isOtherFormat, misfit, name }: File): Effect.Effect<void, JournalError> =>
  isOtherFormat
    ? new JournalError({
      reason: "format",
      detail: `${name} in ${disk.place} ${misfit}. Use the release of hostless that wrote it, or another directory.`
    })
    : Effect.void

/**
 * Replays a write-ahead log. It has two files if the node stopped during a checkpoint. `only` limits it to one room.
 * `damaged` lists the files that could not be used in full, each with the rooms that were cut short.
 */
export const replay = (game: RecordedGame, files: ReadonlyArray<File>, only?: RoomId) => {
  const log = new WriteAhead()
  const damaged = new Map(files.filter(({ isDamaged }) => isDamaged).map((file) => [file, [] as Array<RoomId>]))
  const applied: Array<File> = []
  let hasCheckpoint = false
  for (const file of files) {
    const isComplete = file.records.some(({ _tag }) => _tag === "checkpoint")
    // A partial checkpoint may hold the end of an earlier room but not the snapshot of its successor of the same name.
    if (hasCheckpoint && !isComplete) continue
    hasCheckpoint = isComplete
    applied.push(file)
    const cut = [...log.replay(game, file.records, only), ...only === undefined ? rewind(game, log, file) : []]
      .filter((room) => !file.misfits.includes(room))
    if (cut.length > 0) damaged.set(file, [...new Set(cut)])
  }
  return { log, applied, damaged, hasCheckpoint }
}

/**
 * Earlier releases logged inputs that lead to a state which can be neither stored nor sent. Such a room returns to its
 * last snapshot. Returns these rooms.
 */
const rewind = (game: RecordedGame, log: WriteAhead, { records }: File): ReadonlyArray<RoomId> =>
  log.held.rooms.filter((state) => state.isTried !== true && !Records.readsBack(game, state)).map(({ room }) => {
    log.replay(game, records.filter((one) => one._tag === "snapshot" && one.state.room === room).slice(-1))
    return room
  })

const isMoved = ({ kind }: Numbered): boolean => kind !== "log" && kind !== "room"

/** See `Journal.recordings`. */
export const recordings = Effect.fnUntraced(function*(disk: Disk) {
  const all = new Map<string, Recording>()
  const add = (id: string, { atMs, bytes }: Numbered, note: Recording["note"]) => {
    const before = all.get(id)
    const newest = Math.max(atMs, before?.atMs ?? 0)
    all.set(id, { ...before, id, atMs: newest, bytes: bytes + (before?.bytes ?? 0), ...(note && { note }) })
  }
  for (const file of numbered(yield* disk.list)) {
    const { id, kind, name, number } = file
    if (kind === "log") continue
    if (kind === "room") add(id, file, matchOf(id) === id ? undefined : "undone")
    else {
      const ids = new Set(Records.snapshotsIn(yield* disk.read(name)).map(idOf))
      const continued = yield* RoomLists.continued(disk, number)
      for (const match of ids.size > 0 ? ids : [`unreadable-${number}`]) {
        add(match, file, kind === "aside" && continued.has(roomOf(match)) ? undefined : kind)
      }
    }
  }
  return [...all.values()].sort((a, b) => b.atMs - a.atMs)
})

/** See `Journal.read`. */
export const read = Effect.fnUntraced(function*(disk: Disk, game: RecordedGame, id: string) {
  const match = matchOf(id)
  const readAll = (wanted: (file: Numbered) => boolean) =>
    Effect.flatMap(disk.list, (all) => Effect.forEach(numbered(all).filter(wanted), (one) => readFile(disk, game, one)))
  const segmentsOf = Effect.fnUntraced(function*(logs: ReadonlyArray<File>) {
    const [{ log }, room] = [replay(game, logs, roomOf(id)), roomOf(id)]
    if (log.failures.has(room) && idOf(log.newestOf(room)!) === id) {
      yield* Effect.logWarning(
        `The rules fail at events of ${id} in ${logs.at(-1)!.name} with ${log.failures.get(room)}`
      )
    }
    return log.checkpoint().stretches
      .filter(({ length, to }) => length > 0 && idOf(to) === id)
      .map((stretch) => Segment.of(game, stretch, true))
  })

  // Read the log first: any event that leaves it meanwhile is then already in the archive.
  const logs = yield* readAll(({ kind }) => kind === "log")
  const archive = yield* readAll((file) => file.kind === "room" && (file.id === id || file.id === match))
  for (const file of [...logs, ...archive]) yield* checkFormat(disk, file)
  // An undone history shares the match's files up to its own.
  const own = archive.slice(0, 1 + archive.findLastIndex((file) => file.id === id))
  for (const { isDamaged, misfit, name, records } of own) {
    if (misfit !== null) yield* Effect.logWarning(`${name} in ${disk.place} ${misfit}, so it was skipped.`)
    if (isDamaged) yield* Effect.logWarning(`${name} in ${disk.place} is damaged after ${records.length} records.`)
  }
  const segments = [...own.flatMap(({ records }) => Records.segmentsIn(records)), ...yield* segmentsOf(logs)]
  // A moved log holds the last seconds of its matches, unless they were continued.
  for (const file of yield* readAll(isMoved)) {
    const last = segments.at(-1)?.last ?? 0
    segments.push(...(yield* segmentsOf([file])).filter(({ first }) => first > last))
  }
  return Segment.joined(segments)
})
