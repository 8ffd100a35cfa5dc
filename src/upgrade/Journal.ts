/**
 * Reads the journals of earlier releases. The node's first checkpoint converts them: it is written to a new file, and the
 * old ones are removed only once it is durable.
 *
 * The logs of 0.2.0 to 0.4.0 have no state records. An update set the old version's log aside, with lists of its rooms
 * beside it:
 * - `migrated`: the rooms that need no migration any more.
 * - `dropped`: those of them whose match does not continue.
 * - `waiting`: the rooms that a changed schema of the log's own version has rejected.
 */
import { Effect } from "effect"
import { withUndoPoint } from "../core/replication/updates/UndoPoints.ts"
import type { RecordedGame } from "../core/room/Recorded.ts"
import type { RoomState } from "../core/room/Room.ts"
import { EventBatch } from "../core/storage/journal/EventBatch.ts"
import { type Log, matchesIn } from "../core/storage/journal/LogReader.ts"
import { misfitOf } from "../core/storage/journal/Records.ts"
import type { ForReplay, Restoring } from "../core/storage/journal/Restoring.ts"
import type { WriteAhead } from "../core/storage/journal/WriteAhead.ts"
import { type Disk, type FileInfo, idOf, numbered } from "../layers/peer/journal/Disk.ts"
import { readLog, type StoredLog } from "../layers/peer/journal/StoredLog.ts"
import type { Head } from "../protocol/Event.ts"
import { JournalError } from "../services/storage/Journal.ts"
import { formerRulesAdvice, formerRulesOf } from "./FormerRules.ts"
import { EarlierRestoring, isFinal, isLegacy } from "./journal/EarlierRestoring.ts"
import { upgradeRoom } from "./Room.ts"

export { isFinal }

/** Restores the rooms in the logs of any release. */
export const restore = <File extends Log>(
  game: RecordedGame,
  files: ReadonlyArray<File>,
  replay?: ForReplay
): Restoring<File> => new EarlierRestoring(game, files, replay)

/** The full stop tells a whole line from a torn one. */
const listOf = (disk: Disk, number: number, kind: "migrated" | "dropped" | "waiting") =>
  Effect.map(disk.read(`${number}.${kind}`), (bytes): ReadonlySet<string> => {
    const lines = new TextDecoder().decode(bytes).split("\n")
    return new Set(lines.filter((line) => line.endsWith(" .")).map((line) => line.slice(0, -2)))
  })

/** The rooms of a log whose matches a later version has continued. */
export const continued = (disk: Disk, number: number) =>
  Effect.zipWith(
    listOf(disk, number, "migrated"),
    listOf(disk, number, "dropped"),
    (decided, dropped): ReadonlySet<string> => new Set([...decided].filter((room) => !dropped.has(room)))
  )

/** Tells whether a room still waits in a log that was set aside before the `newer` ones were written. */
export const waitingIn = Effect.fnUntraced(
  function*(disk: Disk, game: RecordedGame, file: StoredLog, newer: ReadonlyArray<StoredLog>) {
    if (!isLegacy(file) || newer.length === 0) return () => true
    const { version } = file.header!
    const decided = yield* listOf(disk, file.number, "migrated")
    const waiting = yield* listOf(disk, file.number, "waiting")
    const isSuperseded = (waiting.size > 0 || version !== game.version)
      && newer.some(({ header }) => header?.version === version)
    return (room: string) => !decided.has(room) && (!isSuperseded || waiting.has(room))
  }
)

/** The lists whose logs are gone. */
export const orphansIn = (all: ReadonlyArray<FileInfo>): ReadonlyArray<FileInfo> => {
  const numbers = new Set(numbered(all).map(({ number }) => number))
  return all.filter(({ name }) => /^\d{1,15}\.(migrated|dropped|waiting)$/.test(name) && !numbers.has(parseInt(name)))
}

/** Whether the node had peers at its last clean stop under 0.4.0. A tab did not list them here. */
const hadPeers = (disk: Disk): Effect.Effect<boolean, JournalError> =>
  Effect.map(disk.read("peers"), (bytes) => bytes.length > "[]".length)

/**
 * Fails if other rules cannot safely continue the node's last log. Peers of an earlier release do not link with them, so
 * only a majority can rule out that those peers play on.
 */
export const checkUpdate = Effect.fnUntraced(
  function*(disk: Disk, game: RecordedGame, file: StoredLog | undefined, hasQuorum: boolean) {
    if (file === undefined || !isLegacy(file)) return
    const { version } = file.header!
    const former = formerRulesOf(game, version)
    if (former !== null && misfitOf(former, file.header!) === null) return
    if (isFinal(file) && (version === game.version || hasQuorum || !(yield* hadPeers(disk)))) return
    return yield* new JournalError({
      reason: "format",
      detail: `An earlier release of hostless wrote ${file.name} in ${disk.place}, and ${
        isFinal(file) ? "other nodes may have played on" : "did not stop cleanly"
      }. ${formerRulesAdvice(version)}. Nothing has been changed.`
    })
  }
)

/** This version has failed to take the rooms that were set aside, so a new release of hostless must not end a match for them. */
export const outranksAside = (game: RecordedGame, current: ReadonlyArray<Log>): boolean =>
  current.some((file) => isLegacy(file) && file.header!.version === game.version)

/** After a crash, 0.4.0 took the match from its peers. It may have ended or gone to sleep since. */
export const wasSupplied = (disk: Disk, file: Log, { reign }: Pick<Head, "reign">, current: ReadonlyArray<RoomState>) =>
  isFinal(file) || !current.some((state) => state.reign.epoch > reign.epoch) ? Effect.succeed(false) : hadPeers(disk)

/** Whether 0.4.0 has updated the game since it set this log aside. Its ends are then outdated, but it has the undo points. */
export const precedesUpdate = (file: Log, newer: ReadonlyArray<Log>): boolean => isLegacy(file) && newer.length > 0

/** An old header does not say which versions are related. So an earlier version sets this log aside, and returns to its own. */
export const wasMigrated = (file: StoredLog): boolean =>
  isLegacy(file) && matchesIn(file).some(({ migrated }) => migrated !== undefined)

const lacksUndoPoint = ({ migrated, undo }: RoomState): boolean => migrated !== undefined && undo === undefined

/** `olds` are this node's last states of the match in each version. */
const undoable = (state: RoomState, olds: ReadonlyArray<RoomState>): RoomState => {
  const { migrated } = state
  const old = olds.findLast(({ rules, seq }) => rules!.version === migrated?.from && seq <= migrated.seq)
  if (old === undefined) return state
  return withUndoPoint(state, undoable(old, olds.filter((other) => other !== old)), migrated!.from)
}

/** Gives the rooms that 0.4.0 has migrated their undo points. Every start does, because a host's snapshot may lack them. */
export const addUndoPoints = Effect.fnUntraced(
  function*(disk: Disk, game: RecordedGame, log: WriteAhead, ownerTags: ReadonlyArray<string>) {
    const rooms = log.held.rooms.filter(lacksUndoPoint)
    if (rooms.length === 0) return
    const olds: Array<RoomState> = []
    for (const info of numbered(yield* disk.list).filter(({ id }) => ownerTags.includes(id))) {
      const file = yield* readLog(disk, info)
      if (isLegacy(file) && isFinal(file)) {
        olds.push(...matchesIn(file).map((old) => upgradeRoom(old, game, file.header!.version)))
      }
    }
    for (const state of rooms) {
      log.restore(new EventBatch(undoable(state, olds.filter((old) => idOf(old) === idOf(state))), true))
    }
  }
)
