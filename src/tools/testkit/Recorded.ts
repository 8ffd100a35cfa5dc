/** Runs the file of a recording under the rules that are being tested. */
import { forTest } from "../../core/data/SecretRandom.ts"
import { decodeText } from "../../core/data/text/TextFile.ts"
import { misfitsIn } from "../../core/diagnosis/timeline/Misfits.ts"
import { Cursor } from "../../core/host/recording/Cursor.ts"
import { withSecret } from "../../core/room/context/Generators.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { AnyGame } from "../../games/Game.ts"
import { migrate, migratesFrom } from "../../games/Migrate.ts"
import { schemaProblem } from "../../protocol/SchemaProblem.ts"
import { openRecordingFile } from "../../upgrade/Recording.ts"

/** A fix may give up the old version's matches, so any state that fits will do. */
const fitted = (game: AnyGame, version: number, old: RoomState): RoomState => {
  const state = version !== game.version && migratesFrom(game, version)
    ? migrate(game, version, withSecret(game, old, () => forTest(old.seed).key))
    : old
  if (typeof state === "string") throw new TypeError(state)
  const problem = schemaProblem(game.State, state.game)
  if (problem === null) return state
  throw new TypeError(`The recording's state, of version ${version}, does not match the State schema: ${problem}`)
}

/**
 * The room after all recorded events, and after the one that has failed.
 * @throws the rule's own error if it still fails.
 */
export const replayed = (game: AnyGame, file: string | Uint8Array): RoomState => {
  const recording = typeof file === "string"
    ? openRecordingFile(game, file)
    : openRecordingFile(game, decodeText(file, "The recording"))
  if (typeof recording === "string") {
    const isPath = typeof file === "string" && /^[^{\n]+$/.test(file)
    throw new TypeError(isPath ? "recording takes the contents of the file, not its path." : recording)
  }
  if (recording.game !== game.name) throw new TypeError(`The recording is of ${recording.game}, not of ${game.name}.`)
  const from = recording.from && fitted(game, recording.version, recording.from)
  const { failure, state } = new Cursor(game, { ...recording, from }).retry()
  if (failure !== null) throw failure.thrown
  // Earlier misfits prove nothing, because any client can put one into a room's log.
  if (misfitsIn(game, recording.failure?.event).length > 0) {
    throw new TypeError("The action that failed no longer matches the Action schema, so the recording tests nothing.")
  }
  return state!
}
