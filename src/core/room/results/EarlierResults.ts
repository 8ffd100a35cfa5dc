/**
 * Results without places, as 0.7.0 and earlier made them. The entries before a log's first `edition` must still give the states
 * whose hashes are stored, and a result of theirs may still be waiting in an outbox.
 */
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import type { Stakes } from "../../../protocol/Players.ts"
import type { EarlierResult, MatchResult, StoredResult } from "../../../protocol/Results.ts"
import { isFinished } from "../BackendRecord.ts"
import { isOn } from "../Match.ts"
import * as Outbox from "../Outbox.ts"
import type { AnyRules, Outcome } from "../Rules.ts"
import { hasRecords, stakesOf } from "../Stakes.ts"
import { leaversMax, participantOf, resultOf } from "./Results.ts"
import { endOf, winnersOf } from "./Winners.ts"

/** From this log entry on, the room keeps its leavers and its result itself. */
export const withEdition = <State extends RoomState>(state: State, edition: number | undefined): State => {
  const { match, outbox } = state
  if (edition === undefined || state.edition !== undefined) return state
  const isPlayed = match === null ? !Outbox.hasResult(state) && !isFinished(state) : isOn(match)
  const leavers = (outbox?.leavers ?? []).map((one) => ({ ...one, exit: "left" as const }))
  return { ...state, edition, ...isPlayed && { leavers }, ...outbox && { outbox: { ...outbox, leavers: [] } } }
}

export const leaving = <State extends RoomState>(state: State, seat: SeatId): State => {
  const { outbox, seats } = state
  const record = seats.find((one) => one.seat === seat)
  return outbox === undefined || state.match === null || record === undefined
    ? state
    : { ...state, outbox: { ...outbox, leavers: [...outbox.leavers, participantOf(record)].slice(-leaversMax) } }
}

/** `before` has the seats from before the event, because the rules may have removed a player in it. */
export const queued = (state: RoomState, result: EarlierResult, before = state.seats): RoomState => {
  const { outbox, seats } = state
  if (outbox === undefined) return state
  const stakes = stakesOf(state, result, [...[...seats, ...before].map(participantOf), ...outbox.leavers])
  const forfeits = result.players.flatMap(({ left, seat }) =>
    left || state.match?.substituted.includes(seat) ? seat : []
  )
  return Outbox.withResult({ ...state, outbox: { ...outbox, leavers: [] } }, result, stakes && { ...stakes, forfeits })
}

const ended = (before: RoomState, state: RoomState, playing: ReadonlyArray<SeatId>, outcome: Outcome): RoomState => {
  const present = playing.map((seat) => {
    const [now, earlier] = [state, before].map(({ seats }) => seats.find((one) => one.seat === seat))
    return { ...participantOf(now ?? earlier!), left: now === undefined }
  })
  const all = [...present, ...(state.outbox?.leavers ?? []).map((one) => ({ ...one, left: true }))]
  const players = all.sort((a, b) => a.seat - b.seat).map(({ player: _, ...one }) => {
    const score = outcome.standings.find(({ seat }) => seat === one.seat)?.score
    return { ...one, score: Number.isFinite(score) ? score! + 0 : null }
  })
  const winners = winnersOf(outcome).filter((winner) => players.some(({ seat }) => seat === winner))
  const match = { round: state.match?.round ?? 1, options: state.options }
  return queued(state, { ...match, ...endOf(winners, outcome.data), players }, before.seats)
}

/** Queues the result if the step from `before` has ended a match. */
export const concluded = (rules: AnyRules, before: RoomState, state: RoomState): RoomState => {
  const { match, outbox } = state
  if (match === null) {
    const isDue = Outbox.hasResult(state) && !Outbox.hasResult(before) && !isFinished(state)
    if (rules.remembers === undefined || !isDue || !hasRecords(before)) return state
    const playing = new Set([...before.seats, ...state.seats].map(({ seat }) => seat))
    return ended(before, state, [...playing], rules.outcome(state.game))
  }
  if (outbox === undefined || match.stage !== "over" || !isOn(before.match!)) return state
  const outcome = rules.outcome(state.game)
  // Nobody wins a match that all have left, even if one of them had just won a round.
  const isWon = outcome.over || state.dated === undefined
  return ended(before, state, match.players, isWon ? outcome : { ...outcome, winner: null })
}

/** A waiting result as handlers get it. An earlier one keeps its winners, except for those who forfeited a rated match. */
export const placed = (result: StoredResult, stakes: Stakes | undefined): MatchResult => {
  if ("rated" in result) return result
  const { data, options, players, round } = result
  const { forfeits = [], skills } = stakes ?? {}
  const participants = players.map((one) => {
    const exit = one.left ? "left" as const : "replaced" as const
    return { ...one, exit: skills !== undefined && forfeits.includes(one.seat) ? exit : null }
  })
  const scores = Object.fromEntries(players.flatMap(({ score, seat }) => score === null ? [] : [[seat, score]]))
  const ending = { named: winnersOf(result), finished: [], scores, shownScores: undefined, data }
  const full = resultOf(participants, { options, round, skills }, ending)
  return { ...full, players: full.players.map((one, at) => ({ ...one, score: players[at]!.score })) }
}
