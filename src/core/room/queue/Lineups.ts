/** A room's side of the queue (see `protocol/Queue`): whom it admits, when it may start, and its teams and bots. */
import type { RoomSnapshot as RoomState, SeatRecord } from "../../../protocol/Event.ts"
import type { SeatId, TokenHash } from "../../../protocol/Ids.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import type { Party } from "../../../protocol/Queue.ts"
import { isQuickRoom } from "../../../protocol/Unlisted.ts"
import { isOn, isOpen } from "../Match.ts"
import { playerColors, unlike } from "../PlayerColors.ts"
import type { AnyRules } from "../Rules.ts"
import { ratingOf } from "../SavedData.ts"
import { formerHashes, limit, type Taker } from "../Seats.ts"
import { digest } from "../SeatTokens.ts"

/** How long the players of a lineup have to arrive and be ready. */
export const arrivalMs = 10_000
/** How long a pairing tells its players where to go. For that long, a party waits for a member who is on the way. */
export const pairedForMs = 30_000

export const idOf = (tokenHash: TokenHash): string => tokenHash.slice(0, 16)

/** Whether being ready in this room means searching, instead of starting a match. */
export const isWaitingRoom = ({ queue }: Pick<AnyRules, "queue">, { isParty, lineup, room }: RoomState): boolean =>
  queue !== undefined && (lineup === undefined ? isParty === true || isQuickRoom(room) : lineup.isDisbanded === true)

/** The most players who can search as one. */
export const partyMax = (rules: AnyRules, options: RoomOptions | null): number =>
  Math.floor(limit(rules, options) / (rules.queue?.teams ?? 1))

const membersOf = ({ lineup }: RoomState): ReadonlyArray<string> => lineup?.parties.flatMap((one) => one.members) ?? []

const peopleIn = ({ seats }: RoomState): ReadonlyArray<SeatRecord> => seats.filter(({ profile }) => !profile.bot)

/** A guest who has signed in is still known by the hash that the queue has seen. */
const isAmong = (members: ReadonlyArray<string>, { aliases = [], tokenHash }: SeatRecord): boolean =>
  [tokenHash, ...aliases].some((hash) => members.includes(idOf(hash)))

export const isInLineup = (state: RoomState, hash: TokenHash): boolean => membersOf(state).includes(idOf(hash))

export const hasBots = (rules: AnyRules, state: RoomState): boolean =>
  membersOf(state).length < limit(rules, state.options)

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
  return profile.bot ? "locked" : state.seats.length >= partyMax(rules, state.options) ? "full" : null
}

/** Whether the lineup's first match is overdue, or there will be no rematch. */
export const isDueToDisband = (rules: AnyRules, state: RoomState, atMs: number): boolean => {
  const { lineup, match } = state
  if (lineup === undefined || lineup.isDisbanded || match === null || !isOpen(match)) return false
  return match.round === 0
    ? atMs >= lineup.atMs + arrivalMs
    : match.absent.length > 0 || peopleIn(state).length < limit(rules, state.options)
}

const readyParties = (state: RoomState, atMs: number) => {
  const { lineup, match } = state
  if (match === null || state.suspended !== undefined) return []
  const people = peopleIn(state)
  const isFirstTry = match.round === 0
  const groups = lineup?.parties.flatMap(({ members, sinceMs }) => {
    const seats = people.filter((one) => isAmong(members, one))
    const awaitsMember = isFirstTry && seats.length < members.length && atMs < lineup.atMs + pairedForMs
    return awaitsMember ? [] : { seats, ...isFirstTry && { sinceMs } }
  }) ?? [{ seats: people }]
  return groups.filter(({ seats }) => seats.length > 0 && seats.every(({ seat }) => match.ready.includes(seat)))
}

/** The seats whose players are waiting for the queue, or for the others whom it has chosen. */
export const searchersIn = (rules: Pick<AnyRules, "queue">, state: RoomState): ReadonlyArray<SeatId> =>
  isWaitingRoom(rules, state) || (state.lineup !== undefined && state.match?.round === 0)
    ? readyParties(state, Infinity).flatMap(({ seats }) => seats.map(({ seat }) => seat))
    : []

/** The parties whose players are all ready to search. */
export const partiesIn = (rules: AnyRules, state: RoomState, atMs: number): ReadonlyArray<Party> =>
  (isWaitingRoom(rules, state) ? readyParties(state, atMs) : []).map(({ seats, ...rest }) => ({
    members: seats.map(({ tokenHash }) => idOf(tokenHash)),
    rating: Math.round(seats.reduce((sum, { account }) => sum + ratingOf(account?.record?.skill), 0) / seats.length),
    ...rest
  }))

/** Gives each player of the match who has no team the lineup's, or else the smallest. */
export const withTeams = <State extends RoomState>({ queue }: AnyRules, state: State): State => {
  if (queue?.teams == null) return state
  const plays = ({ seat }: SeatRecord): boolean => state.match!.players.includes(seat)
  const given = state.seats.map((one) =>
    one.team ?? state.lineup?.parties.find(({ members }) => isAmong(members, one))?.team
  )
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
  const bots = before.lineup === undefined ? 0 : limit(rules, before.options) - membersOf(before).length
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
