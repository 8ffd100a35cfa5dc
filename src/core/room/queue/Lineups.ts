/** A room's side of the queue (see `protocol/Queue`): whom it admits, when it may start, and its teams and bots. */
import type { RoomSnapshot as RoomState, SeatRecord } from "../../../protocol/Event.ts"
import type { SeatId, TokenHash } from "../../../protocol/Ids.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import { isQuickRoom } from "../../../protocol/Unlisted.ts"
import { isOn, isOpen } from "../Match.ts"
import { playerColors, unlike } from "../PlayerColors.ts"
import type { AnyRules } from "../Rules.ts"
import { formerHashes, limit, type Taker } from "../Seats.ts"
import { digest } from "../SeatTokens.ts"

/** How long the players of a lineup have to arrive and be ready. */
export const arrivalMs = 10_000
/** The clocks of two nodes may differ by this much. A date further ahead shows that a clock has been set back. */
export const skewMs = 2_000

export const idOf = (tokenHash: TokenHash): string => tokenHash.slice(0, 16)

/** Whether being ready in this room means searching, instead of starting a match. */
export const isWaitingRoom = ({ queue }: Pick<AnyRules, "queue">, { isParty, lineup, room }: RoomState): boolean =>
  queue !== undefined && (lineup === undefined ? isParty === true || isQuickRoom(room) : lineup.isDisbanded === true)

/** The most players who can search as one. */
export const partyMax = (rules: AnyRules, options: RoomOptions | null): number =>
  Math.floor(limit(rules, options) / (rules.queue?.teams ?? 1))

const membersOf = ({ lineup }: RoomState): ReadonlyArray<string> => lineup?.parties.flatMap((one) => one.members) ?? []

export const peopleIn = ({ seats }: RoomState): ReadonlyArray<SeatRecord> => seats.filter(({ profile }) => !profile.bot)

/** A guest who has signed in is still known by the hash that the queue has seen. */
export const isAmong = (members: ReadonlyArray<string>, { aliases = [], tokenHash }: SeatRecord): boolean =>
  [tokenHash, ...aliases].some((hash) => members.includes(idOf(hash)))

export const isInLineup = (state: RoomState, hash: TokenHash): boolean => membersOf(state).includes(idOf(hash))

export const hasBots = (rules: AnyRules, state: RoomState): boolean =>
  state.lineup?.isShortHanded !== true && membersOf(state).length < limit(rules, state.options)

/** Whether this is a bot of the queue. It has no client, so the room counts it as away, and the host plays for it. */
export const isStandIn = ({ lineup }: RoomState, { bot }: { readonly bot?: boolean }): boolean =>
  lineup !== undefined && bot === true

/** The players that a start needs, or null if the queue has no say. */
export const playersMin = (rules: AnyRules, state: RoomState): number | null => {
  if (isWaitingRoom(rules, state)) return Infinity
  if (state.lineup === undefined || rules.queue === undefined) return null
  return state.match!.round > 0 && hasBots(rules, state) ? Infinity : membersOf(state).length
}

/** Why the room has no new seat for this player, or null. */
export const refusalOf = (
  rules: AnyRules,
  state: RoomState,
  { account, profile, tokenHash }: Pick<Taker, "account" | "profile" | "tokenHash">
): "full" | "locked" | "started" | null => {
  if (state.lineup !== undefined) {
    return ![tokenHash, ...formerHashes(account)].some((hash) => isInLineup(state, hash)) || profile.bot
      ? "locked"
      : isOn(state.match!)
      ? "started"
      : null
  }
  if (!isWaitingRoom(rules, state)) return null
  const hasMovedOn = state.roster?.departures.length && state.roster.parties[0]!.members.length === 0
  return profile.bot || hasMovedOn ? "locked" : state.seats.length >= partyMax(rules, state.options) ? "full" : null
}

/** Whether the lineup's first match is overdue, or there will be no rematch. */
export const isDueToDisband = (rules: AnyRules, state: RoomState, atMs: number): boolean => {
  const { lineup, match } = state
  if (lineup === undefined || lineup.isDisbanded || match === null || !isOpen(match)) return false
  return match.round === 0
    ? atMs >= lineup.atMs + arrivalMs || atMs < lineup.atMs - arrivalMs
    : match.absent.length > 0 || peopleIn(state).length < limit(rules, state.options)
}

/** The team that the queue has chosen for this player, if any. */
export const teamOf = ({ lineup }: RoomState, record: SeatRecord): number | undefined =>
  lineup?.parties.find(({ members }) => isAmong(members, record))?.team

/** Gives each player of the match who has no team the lineup's, or else the smallest. */
export const withTeams = <State extends RoomState>({ queue }: AnyRules, state: State): State => {
  if (queue?.teams == null) return state
  const plays = ({ seat }: SeatRecord): boolean => state.match!.players.includes(seat)
  const given = state.seats.map((one) => one.team ?? teamOf(state, one))
  const sizes = Array.from(
    { length: queue.teams },
    (_, at) => state.seats.filter((one, index) => plays(one) && given[index] === at + 1).length
  )
  const seats = state.seats.map((one, index) => {
    if (!plays(one)) return one
    const team = given[index] ?? sizes.indexOf(Math.min(...sizes)) + 1
    if (given[index] === undefined) sizes[team - 1]!++
    return { ...one, team }
  })
  return { ...state, seats }
}

const withStandIn = <State extends RoomState>(state: State, number: number): State => {
  const { clock, nextSeat: seat, room, seats } = state
  const match = state.match!
  const color = unlike(playerColors[0]!, new Set(seats.map(({ profile }) => profile.color)))
  const record: SeatRecord = {
    seat,
    tokenHash: digest(`hostless bot ${room} ${seat}`) as TokenHash,
    profile: { name: `Bot ${number}`, color, bot: true },
    // A lineup has at least one player.
    node: seats[0]!.node,
    awaySince: clock,
    lastInput: 0 as SeatRecord["lastInput"],
    inputHash: 0
  }
  return {
    ...state,
    nextSeat: seat + 1 as SeatId,
    seats: [...seats, record],
    match: { ...match, players: [...match.players, seat], substituted: [...match.substituted, seat] }
  }
}

/** Call it as a match begins. It adds the lineup's bots, and makes the teams afresh. */
export const linedUp = <State extends RoomState>(rules: AnyRules, before: State): State => {
  if (rules.queue === undefined) return before
  let state = { ...before, seats: before.seats.map(({ team: _, ...record }) => record) }
  const { clock, lineup, options, roster } = before
  if (lineup !== undefined && roster !== undefined) state = { ...state, lineup: { begunAt: clock, ...lineup } }
  const bots = lineup !== undefined && hasBots(rules, before) ? limit(rules, options) - membersOf(before).length : 0
  for (let number = 1; number <= bots; number++) state = withStandIn(state, number)
  return withTeams(rules, state)
}

/** Call it as a match ends. Its bots then keep their seats for as long as a player who has just disconnected. */
export const withStandInsLeaving = (state: RoomState): RoomState =>
  state.lineup === undefined
    ? state
    : {
      ...state,
      seats: state.seats.map((one) => isStandIn(state, one.profile) ? { ...one, awaySince: state.clock } : one)
    }
