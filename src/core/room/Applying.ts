/** A room's state in the middle of an event, with the commands that its rules have returned so far. */
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import { isQuickRoom } from "../../protocol/Unlisted.ts"
import { asStored } from "../data/StoredForm.ts"
import { isFinished, isUnclaimed } from "./BackendRecord.ts"
import type { Command } from "./Commands.ts"
import { type Around, reconnectSeconds } from "./Match.ts"
import * as Lineups from "./queue/Lineups.ts"
import { ruleReturns } from "./RuleReturns.ts"
import type { AnyRules, RuleCall, Transition } from "./Rules.ts"
import { isLoading } from "./Stakes.ts"
import { turnBegun } from "./Turns.ts"

export interface Applying extends RoomState {
  readonly commands?: ReadonlyArray<Command>
}

/** A host checks every new state anyway. If it does so as `step` returns, it need not check its stored form too. */
export interface Tried {
  /** Whether a state is known to be plain data in its stored form. */
  readonly confirmsStep?: (state: unknown, before: unknown) => boolean
}

/** Calls the rules on a state, and brings the next one into its stored form. From now on that one is immutable. */
export const callOn = (
  rules: Pick<AnyRules, "run"> & Tried,
  before: unknown,
  call: RuleCall,
  room?: RoomState
): Transition => {
  const result = rules.run(before, call, room)
  ruleReturns.count++
  if (result.state === before || (call[0] === "step" && rules.confirmsStep?.(result.state, before))) return result
  const state = asStored(result.state, before)
  return state === result.state ? result : { ...result, state }
}

/** Calls the rules on the room's game. No client learns the arguments. */
export const callIn = (rules: AnyRules, room: RoomState, ...call: RuleCall): Transition =>
  callOn(rules, rules.stateIn(room), call, room)

/** Takes the result of a call that was not refused. */
export const withResult = (state: Applying, { commands, state: game }: Transition): Applying => {
  if (commands.length === 0) return { ...state, game }
  const alarm = commands.find((command) => command._tag === "alarm")
  const time = alarm && state.time && { time: { ...state.time, deadlineMs: isFinished(state) ? null : alarm.atMs } }
  const turn = commands.some((command) => command._tag === "turn") && turnBegun(state)
  return { ...state, ...time, ...turn, game, commands: [...state.commands ?? [], ...commands] }
}

/** The room after a call that cannot be refused. */
export const afterCall = (rules: AnyRules, state: Applying, ...call: RuleCall): Applying =>
  withResult(state, callIn(rules, state, ...call))

/** The tick until which an absent player may only be reconnecting. No start waits for that in a log without a date. */
const reconnectingUntil = ({ tickRate }: AnyRules, { dated, seats }: RoomState): number => {
  const since = seats.flatMap((record) =>
    record.profile.bot === true || isUnclaimed(record) ? [] : record.awaySince ?? []
  )
  return dated === undefined ? 0 : Math.max(-Infinity, ...since) + reconnectSeconds * tickRate
}

export const around = (rules: AnyRules, state: RoomState): Around => ({
  clock: state.clock,
  tickRate: rules.tickRate,
  present: state.seats.filter((record) => record.awaySince === null).map((record) => record.seat).sort((a, b) => a - b),
  awaitsUntil: reconnectingUntil(rules, state),
  searchers: state.dated === undefined || !isQuickRoom(state.room)
    ? []
    : state.seats.flatMap(({ profile, seat }) => profile.bot === true ? [] : seat),
  // The first match waits for everybody whom the backend has given a seat.
  playersMin: state.match?.round === 0 && state.seats.some(isUnclaimed)
    ? Infinity
    : Lineups.playersMin(rules, state) ?? rules.match?.players(state.options).min ?? 1,
  isLoading: isLoading(state)
})
