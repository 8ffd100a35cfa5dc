/** Attributes the Raft log of a release before 0.3.0, which did not name its game. */
import type { AnyGame } from "../games/Game.ts"
import type { Payloads } from "../layers/consensus/raft/StoredPayloads.ts"
import { Command, CommittedSnapshot } from "../protocol/Committed.ts"
import { bodyReader } from "../protocol/Reading.ts"
import { guard, stateGuard } from "../protocol/Validation.ts"
import { upgradeRoom } from "./Room.ts"

const readCommand = bodyReader(Command)
const readSnapshot = bodyReader(CommittedSnapshot)

/** Whether the game's schemas accept every stored state and input. */
export const fitsSchemas = (game: AnyGame, { commands, snapshot }: Payloads): boolean => {
  const isState = stateGuard(game.State)
  const isInput = guard(game.Input)
  const inputs = commands.flatMap((body) => readCommand(body)?.wishes ?? [])
    .flatMap((request) => request._tag === "inputs" ? request.inputs : [])
  return inputs.every(([, , input]) => isInput(input))
    && (snapshot === null ||
      readSnapshot(snapshot)?.rooms.every((room) => isState(upgradeRoom(room, game, null).game)) === true)
}
