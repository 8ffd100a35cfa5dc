/** A room's state in the middle of an event, with the commands that its rules have returned so far. */
import type { RoomSnapshot as RoomState } from "../protocol/Event.ts"
import { isUnclaimed } from "./backend/Record.ts"
import { type Command, commandsOf, noCommands, stateOf } from "./Commands.ts"
import type * as Match from "./Match.ts"
import { type AnyRules, reasonOf } from "./Rules.ts"

export interface Applying extends RoomState {
  readonly commands?: ReadonlyArray<Command>
}

/** Takes a rule's result. Its commands are carried out once the event has been applied. */
export const withResult = (state: Applying, result: unknown): Applying => {
  const commands = commandsOf(result)
  const game = stateOf(result)
  if (commands === noCommands) return { ...state, game }
  if (game === undefined || reasonOf(game) !== null) {
    throw new TypeError("emit, setDeadline and the other commands take the next state as their first argument.")
  }
  return { ...state, game, commands: [...state.commands ?? [], ...commands] }
}

export const around = (rules: AnyRules, state: RoomState): Match.Around => ({
  clock: state.clock,
  tickRate: rules.tickRate,
  present: state.seats.filter((record) => record.awaySince === null).map((record) => record.seat).sort((a, b) => a - b),
  // The first match waits for everybody whom the backend has given a seat.
  playersMin: state.match?.round === 0 && state.seats.some(isUnclaimed)
    ? Infinity
    : rules.match?.players(state.options).min ?? 1
})
