/** Checks the stored log of a committed game before any of it is applied. */
import { Effect } from "effect"
import { join } from "node:path"
import type { Stored } from "../../core/raft/Entry.ts"
import { gameShape } from "../../core/Shape.ts"
import type { AnyGame } from "../../games/Game.ts"
import { Command, CommittedSnapshot } from "../../protocol/Committed.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { formatOfBody, formats, tooNew } from "../../protocol/StoredFormat.ts"
import { guard, stateGuard } from "../../protocol/Validation.ts"
import { RaftStorageError } from "../../services/RaftStorage.ts"
import { type Payloads, payloadsOf } from "../raft/StoredPayloads.ts"
import * as GroupFile from "./GroupFile.ts"

export const rulesOf = (game: AnyGame): GroupFile.Rules => ({
  name: game.name,
  version: game.version,
  shape: gameShape(game)
})

const [readCommand, readSnapshot] = [bodyReader(Command), bodyReader(CommittedSnapshot)]

/** Whether the game's schemas accept every stored state and input. */
const fits = (game: AnyGame, { commands, snapshot }: Payloads): boolean => {
  const [isState, isInput] = [stateGuard(game.State), guard(game.Input)]
  const inputs = commands.flatMap((body) => readCommand(body)?.wishes ?? [])
    .flatMap((wish) => wish._tag === "inputs" ? wish.inputs : [])
  return inputs.every(([, , input]) => isInput(input))
    && (snapshot === null || readSnapshot(snapshot)?.rooms.every((room) => isState(room.game)) === true)
}

/**
 * Refuses a log from a newer release. Older releases did not record the game: such a log is attributed to `game` if
 * it fits that game's schemas, and refused otherwise.
 */
export const check = Effect.fnUntraced(function*(
  directory: string,
  file: GroupFile.GroupFile,
  stored: Stored,
  game: AnyGame
): Effect.fn.Return<void, RaftStorageError> {
  const payloads = payloadsOf(stored)
  const log = `The match in ${join(directory, GroupFile.logName(file.group))}`
  for (const body of [payloads.snapshot ?? [], payloads.commands].flat()) {
    const detail = tooNew(log, formatOfBody(body), formats.committed)
    if (detail !== null) return yield* new RaftStorageError({ reason: "version", detail })
  }
  if (file.game !== undefined) return

  const running = `${game.name} version ${game.version}`
  if (!fits(game, payloads)) {
    return yield* new RaftStorageError({
      reason: "version",
      detail: `${log} does not fit the schemas of ${running} and was left untouched. `
        + `Start the game that saved it, or move ${directory} away to begin a new match.`
    })
  }
  yield* GroupFile.write(directory, { ...file, game: rulesOf(game) })
  // Version 1 has no predecessor that could have saved the match.
  if (game.version === 1) return
  yield* Effect.logWarning(
    `${log} has no recorded game version and is assumed to be from ${running}. If another version saved it, `
      + `stop this node now, remove "game" from ${join(directory, GroupFile.fileName)} and start that version.`
  )
})
