/**
 * The rooms that a game cannot continue because a schema has changed, although its version has not. The node then writes
 * newer logs of that version, so a list beside the old log records which of its rooms are still waiting.
 */
import { Effect } from "effect"
import type { Unmigrated } from "../../core/journal/Carrying.ts"
import * as Records from "../../core/journal/Records.ts"
import type { WriteAhead } from "../../core/journal/WriteAhead.ts"
import type { RoomState } from "../../core/Room.ts"
import type { AnyGame } from "../../games/Game.ts"
import { contentCheck } from "../../games/StateProblems.ts"
import { type Disk, movedName } from "./Disk.ts"
import type * as Reading from "./Reading.ts"
import * as RoomLists from "./RoomLists.ts"

const isSameVersion = (game: AnyGame, { content }: Reading.File): boolean => {
  const header = Records.headerIn(content)
  return header?.game === game.name && header.version === game.version
}

/** The rooms of a log of this version that the game rejects. */
const roomsIn = (game: AnyGame, file: Reading.File): ReadonlyArray<RoomState> => {
  if ((file.misfit === null && file.misfits.length === 0) || !isSameVersion(game, file)) return []
  const rooms = Records.lastStatesIn(file.content)?.rooms ?? []
  return file.misfit === null ? rooms.filter(({ room }) => file.misfits.includes(room)) : rooms
}

const problemIn = (game: AnyGame, rooms: ReadonlyArray<RoomState>): string | undefined =>
  rooms.map((state) => contentCheck(game)(state.game)).find((problem) => problem !== null)

/** What the developer can do about these rooms. */
const remedyFor = (game: AnyGame, rooms: ReadonlyArray<RoomState>): string => {
  const problem = problemIn(game, rooms)
  return `${
    problem === undefined ? "" : `Cause: ${problem}. `
  }If you have changed the schema, raise "version" and add a `
    + "migration. Otherwise start the version of the game that saved it."
}

/** Why the room stays closed. Its players get only the part before the colon. */
const problemOf = (game: AnyGame, state: RoomState): string => {
  const problem = problemIn(game, [state])
  return `Room "${state.room}" was saved by version ${game.version} of ${game.name}, whose ${
    problem === undefined ? "schemas have" : "State has"
  } changed without a new version${problem === undefined ? "" : `: ${problem}`}.`
}

/** `aside` are the logs that earlier starts have set aside. A log that is set aside now gets `ownerTag` in its name. */
export const make = Effect.fnUntraced(
  function*(disk: Disk, game: AnyGame, aside: ReadonlyArray<Reading.File>, ownerTag: string) {
    /** By the name of their log once it has been set aside. */
    const rejected = new Map<string, ReadonlyArray<RoomState>>()
    for (const file of aside) {
      const waiting = yield* RoomLists.read(disk, file.number, "waiting")
      if (waiting.size > 0) rejected.set(file.name, roomsIn(game, file).filter(({ room }) => waiting.has(room)))
    }
    const lists: Array<RoomLists.Lines> = []
    return {
      /** The lists to write before their logs are set aside. */
      lists,
      /** Lists the log's rejected rooms as waiting, and returns the advice for them. */
      reject: (file: Reading.File): string | undefined => {
        const rooms = roomsIn(game, file)
        if (rooms.length === 0) return undefined
        rejected.set(movedName(file.number, "aside", ownerTag), rooms)
        lists.push(RoomLists.linesOf(file.number, "waiting", rooms.map(({ room }) => room)))
        return remedyFor(game, rooms)
      },
      /** The rooms that stay closed, like the sleeping rooms of a game with a lifetime, and the logs that hold them. */
      closedBeside: (log: WriteAhead) => {
        const logs = game.lifetime === undefined ? [] : [...rejected].filter(([, rooms]) => rooms.length > 0)
        return {
          logs: logs.map(([name]) => name),
          rooms: logs.flatMap(([, rooms]) => rooms).filter(({ room }) => log.newestOf(room) === undefined)
            .map((old): Unmigrated => ({ old, problem: problemOf(game, old), events: [] }))
        }
      }
    }
  }
)
