/** Reads a journal's files, at start-up and for replays. Replays can be read while a node is writing. */
import { Effect } from "effect"
import type { RecordedGame } from "../../core/journal/Recorded.ts"
import * as Records from "../../core/journal/Records.ts"
import * as Segment from "../../core/journal/Segment.ts"
import { WriteAhead } from "../../core/journal/WriteAhead.ts"
import type { RoomSnapshot } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { formatVersion, type Recording } from "../../protocol/Journal.ts"
import { guardOf } from "../../protocol/PlainForm.ts"
import { JournalError } from "../../services/Journal.ts"
import { type Disk, idOf, matchOf, type Numbered, numbered, roomOf } from "./Disk.ts"

export interface File extends Numbered {
  readonly content: Uint8Array
  /** Why this game cannot use the file, as the end of a sentence. It has no records then. */
  readonly misfit: string | null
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
  const unfit = (misfit: string): File => ({ ...base, misfit, records: [], isDamaged: false })
  const misfit = header && Records.misfitOf(game, header)
  if (misfit !== null) return unfit(misfit)
  const { ending, records } = Records.read(game, content, file.kind === "room" ? "segments" : "log")
  const isDamaged = ending === "damaged"
  const isState = guardOf(game.State.ast)
  if (isDamaged && file.kind !== "room" && !snapshots().every((state) => isState(state.game))) {
    return unfit(`holds a state that does not match the State schema of this ${game.name}`)
  }
  return { ...base, misfit: null, records, isDamaged } satisfies File
})

export const checkFormat = (disk: Disk, { isOtherFormat, misfit, name }: File): Effect.Effect<void, JournalError> =>
  isOtherFormat
    ? new JournalError({
      reason: "format",
      detail: `${name} in ${disk.place} ${misfit}. Use the release of hostless that wrote it, or another directory.`
    })
    : Effect.void

/** Replays a write-ahead log. It has two files if the node stopped during a checkpoint. `only` limits it to one room. */
export const replay = (game: RecordedGame, files: ReadonlyArray<File>, only?: RoomId) => {
  const log = new WriteAhead()
  const damaged = new Set(files.filter(({ isDamaged }) => isDamaged))
  let hasCheckpoint = false
  for (const file of files) {
    const isComplete = file.records.some(({ _tag }) => _tag === "checkpoint")
    // A partial checkpoint may hold the end of an earlier room but not the snapshot of its successor of the same name.
    if (hasCheckpoint && !isComplete) continue
    hasCheckpoint = isComplete
    if (!log.replay(game, file.records, only)) damaged.add(file)
  }
  return { log, damaged, hasCheckpoint }
}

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
      for (const match of ids.size > 0 ? ids : [`unreadable-${number}`]) add(match, file, kind)
    }
  }
  return [...all.values()].sort((a, b) => b.atMs - a.atMs)
})

/** See `Journal.read`. */
export const read = Effect.fnUntraced(function*(disk: Disk, game: RecordedGame, id: string) {
  const match = matchOf(id)
  const readAll = (wanted: (file: Numbered) => boolean) =>
    Effect.flatMap(disk.list, (all) => Effect.forEach(numbered(all).filter(wanted), (one) => readFile(disk, game, one)))
  const segmentsOf = (logs: ReadonlyArray<File>) =>
    replay(game, logs, roomOf(id)).log.checkpoint().stretches
      .filter(({ length, to }) => length > 0 && idOf(to) === id)
      .map((stretch) => Segment.of(game, stretch, true))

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
  const segments = [...own.flatMap(({ records }) => Records.segmentsIn(records)), ...segmentsOf(logs)]
  // A moved log holds the last seconds of its matches, unless they were continued.
  for (const file of yield* readAll(isMoved)) {
    const last = segments.at(-1)?.last ?? 0
    segments.push(...segmentsOf([file]).filter(({ first }) => first > last))
  }
  return Segment.joined(segments)
})
