/** A room's state in the middle of an event, with the commands that its rules have returned so far. */
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import { isFinished, isUnclaimed } from "./BackendRecord.ts"
import { commandsOf, type ContextCommand, noCommands, normalised, stateOf } from "./Commands.ts"
import { envelopeIn } from "./context/RoomFacts.ts"
import type * as Match from "./Match.ts"
import { type AnyRules, reasonOf } from "./Rules.ts"
import { called, type PublicRule } from "./Trail.ts"

export interface Applying extends RoomState {
  readonly commands?: ReadonlyArray<ContextCommand>
}

type Transition = PublicRule | "setup" | keyof AnyRules & `on${string}`

/** Calls a rule on the room's game, and returns its result. No client learns the arguments. */
export const callPrivately = (
  rules: AnyRules,
  room: RoomState,
  rule: Transition,
  ...given: ReadonlyArray<unknown>
): unknown => {
  const game = rules.context === undefined ? room.game : envelopeIn(rules, room)
  const all = rules.context === undefined ? [game, ...given] : [game, ...given, room]
  return normalised(Reflect.apply(rules[rule]!, rules, all), game)
}

/** With a context, the other rules follow a change of the room that clients cannot repeat. */
const repeatable: ReadonlySet<PublicRule> = new Set(["step", "onAction", "onDeadline"])

/** Like `callPrivately`, but predicting clients may repeat the call. */
export const call = (rules: AnyRules, room: RoomState, rule: PublicRule, ...given: ReadonlyArray<unknown>): unknown => {
  if (rules.context === undefined) return called(rules, rule, room.game, given)
  return repeatable.has(rule)
    ? called(rules, rule, envelopeIn(rules, room), given, room)
    : callPrivately(rules, room, rule, ...given)
}

/** Takes a rule's result. Its commands are carried out once the event has been applied, but the next rule needs the alarm. */
export const withResult = (state: Applying, result: unknown): Applying => {
  const commands = commandsOf(result)
  const game = stateOf(result)
  if (commands === noCommands) return { ...state, game }
  if (game === undefined || reasonOf(game) !== null) {
    throw new TypeError("emit, setDeadline and the other commands take the next state as their first argument.")
  }
  const alarm = commands.find((command) => command._tag === "alarm")
  const time = alarm && state.time && { time: { ...state.time, deadlineMs: isFinished(state) ? null : alarm.atMs } }
  return { ...state, ...time, game, commands: [...state.commands ?? [], ...commands] }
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
