/** Reads a journal's files, at start-up and for replays. Replays can be read while a node is writing. */
import { Effect } from "effect"
import type { RecordedGame } from "../../core/journal/Recorded.ts"
import * as Records from "../../core/journal/Records.ts"
import * as Segment from "../../core/journal/Segment.ts"
import { WriteAhead } from "../../core/journal/WriteAhead.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { formatVersion, type Recording } from "../../protocol/Journal.ts"
import { JournalError } from "../../services/Journal.ts"
import { type Disk, idOf, type Numbered, numbered, roomOf } from "./Disk.ts"

/** `flaw` says what was skipped and why. A torn end is not a flaw: every power cut leaves one. */
const readFile = Effect.fnUntraced(function*(disk: Disk, game: RecordedGame, { id, name }: Numbered) {
  const bytes = yield* disk.read(name)
  const header = Records.headerIn(bytes)
  const misfit = header && Records.misfitOf(game, header)
  const file = `${name} in ${disk.place}`
  if (header !== null && header.format !== formatVersion) {
    const detail = `${file} ${misfit}. Use the hostless that has written it, or name another directory.`
    return yield* new JournalError({ reason: "format", detail })
  }
  if (misfit !== null) return { records: [], flaw: `${file} ${misfit}, and is left out.` }
  const { ending, records } = Records.read(game, bytes, id === null ? "log" : "segments")
  const flaw = `${file} is damaged: its first ${records.length} records are taken, and what follows them is not.`
  return { records, flaw: ending === "damaged" ? flaw : null }
})

/** Replays the write-ahead log. It has two files if the node stopped during a checkpoint. */
export const recover = Effect.fnUntraced(function*(
  disk: Disk,
  game: RecordedGame,
  files: ReadonlyArray<Numbered>,
  only?: RoomId
) {
  const log = new WriteAhead()
  const flaws: Array<string> = []
  let hasCheckpoint = false
  for (const file of files.filter(({ id }) => id === null)) {
    const { flaw, records } = yield* readFile(disk, game, file)
    if (flaw !== null) flaws.push(flaw)
    const isComplete = records.some(({ _tag }) => _tag === "checkpoint")
    // A partial checkpoint may hold the end of an earlier room but not the snapshot of its successor of the same name.
    if (hasCheckpoint && !isComplete) continue
    hasCheckpoint = isComplete
    if (!log.replay(game, records, only)) flaws.push(`${file.name} in ${disk.place} has events that follow no state.`)
  }
  return { log, flaws, isSound: hasCheckpoint && flaws.length === 0 }
})

/** See `Journal.recordings`. */
export const recordings = Effect.fnUntraced(function*(disk: Disk) {
  const all = new Map<string, Recording>()
  for (const { atMs, bytes, id } of numbered(yield* disk.list)) {
    if (id !== null) all.set(id, { id, atMs, bytes: bytes + (all.get(id)?.bytes ?? 0) })
  }
  return [...all.values()].sort((a, b) => b.atMs - a.atMs)
})

/** See `Journal.read`. */
export const read = Effect.fnUntraced(function*(disk: Disk, game: RecordedGame, id: string) {
  // Read the log first: any event that leaves it meanwhile is then already in the archive.
  const { log } = yield* recover(disk, game, numbered(yield* disk.list), roomOf(id))
  const segments: Array<ReadonlyArray<Segment.Segment>> = []
  for (const file of numbered(yield* disk.list).filter((file) => file.id === id)) {
    const { flaw, records } = yield* readFile(disk, game, file)
    if (flaw !== null) yield* Effect.logWarning(flaw)
    segments.push(Records.segmentsIn(records))
  }
  const newest = log.checkpoint().stretches.filter(({ length, to }) => length > 0 && idOf(to) === id)
  return Segment.joined([...segments.flat(), ...newest.map((stretch) => Segment.of(game, stretch, true))])
})
