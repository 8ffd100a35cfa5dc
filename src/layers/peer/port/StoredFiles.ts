/** Reads the rooms in a node's files that it does not run, whichever rules have stored them. */
import { Effect } from "effect"
import { formatProblem } from "../../../core/storage/journal/Records.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { Head } from "../../../protocol/Event.ts"
import type { StoredRoom } from "../../../protocol/Operation.ts"
import type { JournalError } from "../../../services/storage/Journal.ts"
import * as Earlier from "../../../upgrade/Journal.ts"
import { type Disk, type Numbered, numbered } from "../journal/Disk.ts"
import { readLog } from "../journal/StoredLog.ts"
import { namesIn } from "../sleeping/Directory.ts"
import * as SleeperFile from "../sleeping/SleeperFile.ts"

export interface Logged {
  readonly rooms: ReadonlyArray<StoredRoom>
  /** The heads of the rooms that have ended, or left the log to sleep. */
  readonly ends: ReadonlyArray<Head>
}

const inLog = Effect.fnUntraced(function*(game: AnyGame, disk: Disk, file: Numbered) {
  const log = yield* readLog(disk, file)
  const unreadable = (why: string): StoredRoom => ({ id: file.name, detail: `This file in ${disk.place} ${why}.` })
  const problem = log.header && formatProblem(log.header)
  if (problem !== null) return { rooms: [unreadable(problem)], ends: [] }
  const restored = Earlier.restore(game, [log])
  const { ends, rooms } = restored.log.held
  return { rooms: [...rooms, ...restored.damaged.size > 0 ? [unreadable("is damaged")] : []], ends }
})

/** The contents of the journal's files that are `isWanted`, newest first. */
export const inLogs = Effect.fnUntraced(function*(
  game: AnyGame,
  disk: Disk,
  isWanted: (file: Numbered) => boolean
): Effect.fn.Return<Logged, JournalError> {
  const files = numbered((yield* namesIn(disk)).map((name) => ({ name, bytes: 0, atMs: 0 })))
  const logs = yield* Effect.forEach(files.filter(isWanted).reverse(), (file) => inLog(game, disk, file))
  return { rooms: logs.flatMap(({ rooms }) => rooms), ends: logs.flatMap(({ ends }) => ends) }
})

/** The room in the file of a sleeping room, unless it has ended, or a crash has interrupted the file's write. */
export const asleep = (
  game: AnyGame,
  disk: Disk,
  name: string
): Effect.Effect<ReadonlyArray<StoredRoom>, JournalError> =>
  Effect.map(disk.read(name), (bytes) => {
    const file = SleeperFile.open(game, bytes)
    if (file === "damaged") return [{ id: name, detail: `This file in ${disk.place} is damaged.` }]
    return file === "torn" || file.state === null ? [] : [file.state]
  })
