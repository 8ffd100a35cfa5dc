/**
 * Makes a match's one result, in the event that ends the match. Pages, `settle`, `onMatchEnd`, backends and ratings all read it.
 *
 * A room has `leavers` from the start of a match until its result, and then `result` until the next start.
 */
import type { RoomSnapshot as RoomState, SeatRecord } from "../../../protocol/Event.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import type { Stakes } from "../../../protocol/Players.ts"
import type { Exit, Leaver, MatchResult } from "../../../protocol/Results.ts"
import type { Envelope } from "../../../protocol/RuleEnvelope.ts"
import { type Command, noCommands } from "../Commands.ts"
import * as Outbox from "../Outbox.ts"
import { isStandIn } from "../queue/Lineups.ts"
import type { AnyRules, Scores } from "../Rules.ts"
import { ratingOf } from "../SavedData.ts"
import { stakesOf } from "../Stakes.ts"
import { finishedIn, hasFinished } from "./Finishers.ts"
import { ranked, type Verdict } from "./Ranking.ts"
import { skillChangeOf } from "./Ratings.ts"
import { winnersOf } from "./Winners.ts"

/** Only the latest leavers are part of a result, since a match that admits players late may go on for ever. */
export const leaversMax = 256

export type Participant = Omit<Leaver, "exit"> & { readonly exit: Exit | null; readonly left: boolean }

export const participantOf = ({ account, profile: { bot, name }, seat, team }: SeatRecord): Omit<Leaver, "exit"> => ({
  seat,
  id: account?.id ?? null,
  name,
  bot: bot === true,
  ...team !== undefined && { team },
  ...account?.record && { player: account.record.player }
})

const exitOf = (state: RoomState, { profile, seat }: SeatRecord): Exit | null =>
  state.match?.substituted.includes(seat) && !isStandIn(state, profile)
    ? "replaced"
    : hasFinished(state, seat)
    ? "finished"
    : null

/** Remembers a player who is about to be taken out of the running match. */
export const leaving = <State extends RoomState>(state: State, seat: SeatId, exit: Exit): State => {
  const { leavers, seats } = state
  const record = seats.find((one) => one.seat === seat)
  if (leavers === undefined || record === undefined) return state
  const leaver = { ...participantOf(record), exit: exitOf(state, record) ?? exit }
  return { ...state, leavers: [...leavers, leaver].slice(-leaversMax) }
}

/** The players of the running match and its leavers, in the order of their seats. */
export const participantsIn = (state: RoomState): ReadonlyArray<Participant> => {
  const { leavers = [], match, seats } = state
  const playing = seats.filter(({ seat }) => match?.players.includes(seat) ?? true)
  return [
    ...playing.map((record) => ({ ...participantOf(record), exit: exitOf(state, record), left: false })),
    ...leavers.map((leaver) => ({ ...leaver, left: !seats.some(({ seat }) => seat === leaver.seat) }))
  ].sort((a, b) => a.seat - b.seat)
}

export interface Ending extends Verdict {
  /** The scores to show. They differ from the verdict's if they decide nothing. */
  readonly shownScores: Scores | undefined
  readonly data?: unknown
  readonly isVoid?: boolean | undefined
}

const scoreOf = (scores: Scores | undefined, { exit, seat }: Participant): number | null => {
  const isGone = exit === "left" || exit === "resigned"
  const score: number | undefined = Array.isArray(scores)
    ? scores.find((one) => one.seat === seat)?.score
    : scores && ((scores as Readonly<Record<string, number>>)[seat] ?? (isGone ? undefined : 0))
  return Number.isFinite(score) ? score! + 0 : null
}

/** `skills` is set if the match began as a rated one. */
export const resultOf = (
  participants: ReadonlyArray<Participant>,
  { options, round, skills }: Pick<MatchResult, "options" | "round"> & { readonly skills: Stakes["skills"] },
  { data, isVoid = false, shownScores, ...verdict }: Ending
): MatchResult => {
  const { places, winners } = isVoid ? { places: null, winners: [] } : ranked(participants, verdict)
  const placed = participants.map((one) => ({ ...one, place: places?.get(one.seat) ?? 1 }))
  const rated = skills !== undefined && !isVoid
  const players = placed.map(({ player: _, ...one }) => {
    const change = rated ? skillChangeOf(placed, skills, one.seat) : null
    const ratingChange = change && ratingOf(change.after) - ratingOf(change.before)
    return { ...one, score: scoreOf(shownScores, one), ratingChange }
  })
  const winner = winners.length === 1 ? winners[0]! : null
  return { round, options, winner, winners, ...data !== undefined && { data }, rated, voided: isVoid, players }
}

export const skillsIn = ({ start }: RoomState, round: number): Stakes["skills"] =>
  start?.round === round ? start.skills : undefined

/** Keeps the result, and queues it for the handlers. A game without a lobby queues it only if it has players to settle it for. */
export const recorded = <State extends RoomState>(before: State, result: MatchResult): State => {
  const stakes = stakesOf(before, result, [...before.seats.map(participantOf), ...before.leavers ?? []])
  const { leavers: _, ...rest } = before
  const state = { ...rest, result } as State
  if (state.match === null && stakes === null) return state
  return { ...state, ...Outbox.withResult(state, result, result.voided ? null : stakes) }
}

/** Scores decide nothing in a match that its players have abandoned. */
const endingOf = (rules: AnyRules, state: RoomState): Ending => {
  const { result } = state.game as Envelope
  const { scores } = rules.outcome(state.game)
  const finished = finishedIn(state)
  if (result === null) return { named: null, finished, scores: undefined, shownScores: scores }
  const { data, isVoid, winner, winners } = result
  const named = winner === undefined ? null : winnersOf({ winner, ...winners && { winners } })
  return { named, finished, scores, shownScores: scores ?? {}, data, isVoid }
}

/** The rules may take a player out and then end the match, before the room has carried out either. */
const afterCommands = ({ seats }: RoomState, player: Participant, commands: ReadonlyArray<Command>): Participant => {
  const { seat } = player
  const hash = seats.find((one) => one.seat === seat)?.tokenHash
  const earlier = commands.slice(0, Math.max(0, commands.findIndex(({ _tag }) => _tag === "end")))
  const left = earlier.some((one) =>
    one._tag === "remove" ? one.seat === seat : one._tag === "ban" && one.hash === hash
  )
  const hasResigned = earlier.some((one) => one._tag === "resign" && one.seat === seat)
  return {
    ...player,
    exit: player.exit ?? (hasResigned ? "resigned" : left ? "left" : null),
    left: player.left || left
  }
}

const isDue = (state: RoomState): boolean =>
  state.leavers !== undefined && (state.match === null ? Outbox.hasResult(state) : state.match.stage === "over")

/** Makes the result if the match has just ended. Call it before a seat goes, so that the result stays as the rules meant it. */
export const decided = <State extends RoomState>(
  rules: AnyRules,
  state: State,
  commands: ReadonlyArray<Command> = noCommands
): State => {
  if (!isDue(state)) return state
  const round = state.match?.round ?? 1
  const match = { options: state.options, round, skills: skillsIn(state, round) }
  return recorded(
    state,
    resultOf(participantsIn(state).map((one) => afterCommands(state, one, commands)), match, endingOf(rules, state))
  )
}

/** Call it after each event. Without a lobby, a leaver is part of the result only if their leaving has ended the game. */
export const concluded = (rules: AnyRules, before: RoomState): RoomState => {
  const state = decided(rules, before)
  return state.match === null && state.leavers?.length ? { ...state, leavers: [] } : state
}

/** The room with no result, and with no leavers yet if a game `isOn`. */
export const reset = (before: RoomState, isOn: boolean): RoomState => {
  const { leavers: _leavers, result: _result, ...state } = before
  return { ...state, ...isOn && state.edition !== undefined && { leavers: [] } }
}
