/**
 * Connects a match with the records of its players. While a start is being agreed on, a `load` waits in the outbox, and the
 * match begins only once its answer is logged. The result then names the players' rows, and carries what was fixed at the start.
 */
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { Pending } from "../../protocol/Outbox.ts"
import type { LoadedRecords, Stakes } from "../../protocol/Players.ts"
import type { Leaver, StoredResult } from "../../protocol/Results.ts"
import { hasBots, isWaitingRoom, peopleIn } from "./queue/Lineups.ts"
import { areOpponents } from "./queue/Matchmaker.ts"
import type { AnyRules } from "./Rules.ts"
import { firstSkill } from "./SavedData.ts"

export const isLoad = ({ _tag }: Pending): boolean => _tag === "load"

export const isLoading = ({ outbox }: RoomState): boolean => outbox?.pending.some(isLoad) === true

export const hasRecords = ({ seats }: RoomState): boolean => seats.some(({ account }) => account?.record !== undefined)

/** Whether the step from `before` has begun a start attempt that has to wait for its players' records. */
export const needsLoad = (before: RoomState, { match, seats }: RoomState): boolean =>
  match?.stage === "starting" && (before.match?.stage !== "starting" || before.match.ballot !== match.ballot) &&
  seats.some(({ account }) => account !== undefined)

export const withRecords = (state: RoomState, { key, round }: Pending, records: LoadedRecords): RoomState => ({
  ...state,
  ...state.lineup && records.some(({ isUnrated }) => isUnrated) && { lineup: { ...state.lineup, isUnrated: true } },
  start: { key, round: round + 1 },
  seats: state.seats.map((one) => {
    const record = records.find(({ seat }) => seat === one.seat)?.record
    return record === undefined || one.account === undefined ? one : { ...one, account: { ...one.account, record } }
  })
})

/** Call it as a match begins. Only the first match of a lineup of strangers without bots is rated. */
export const withSkills = <State extends RoomState>(rules: AnyRules, state: State): State => {
  const { lineup, match, seats, start } = state
  if (rules.remembers?.isRated !== true || lineup === undefined || hasBots(rules, state)) return state
  if (match?.round !== 1 || start?.round !== 1 || lineup.isUnrated) return state
  const skills = seats.filter(({ seat }) => match.players.includes(seat)).map(({ account, seat, team }) => (
    { seat, ...team !== undefined && { team }, ...account?.record?.skill ?? firstSkill }
  ))
  return { ...state, start: { ...start, skills } }
}

/** Whether the running or the last match is rated. Before the first, whether its players are searching for a rated one. */
export const isRated = (rules: Pick<AnyRules, "queue">, state: RoomState): boolean => {
  const { lineup, match, start } = state
  if (match?.round !== 0) return start?.skills !== undefined && start.round === match?.round
  const people = peopleIn(state)
  if (rules.queue?.isRated !== true || people.some(({ account }) => account === undefined)) return false
  if (lineup === undefined) return isWaitingRoom(rules, state) && !areOpponents(rules.queue, people.length)
  return lineup.isUnrated === undefined
}

/** Null if no player of the result has a record. `known` has the players' rows by their seats. */
export const stakesOf = (
  state: RoomState,
  result: StoredResult,
  known: ReadonlyArray<Pick<Leaver, "player" | "seat">>
): Stakes | null => {
  const { restarts = 0, room, seed } = state
  const players = result.players.flatMap(({ seat }) => {
    const player = known.find((one) => one.seat === seat && one.player !== undefined)?.player
    return player === undefined ? [] : { seat, player }
  })
  if (players.length === 0) return null
  const start = state.start?.round === result.round ? state.start : undefined
  return {
    key: start?.key ?? `${room} ${seed} ${restarts} ${result.round}`,
    ...start?.skills && { skills: start.skills },
    players
  }
}
