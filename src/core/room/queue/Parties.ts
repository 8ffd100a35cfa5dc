/**
 * A party is a list of members in its room's roster. It searches while all of them are there and ready, and any change in the
 * list clears their readiness, so nobody searches without a friend by accident. A member who leaves, or is dropped after a long
 * absence, joins the list again on their return.
 */
import type { RoomSnapshot as RoomState, SeatRecord } from "../../../protocol/Event.ts"
import type { RoomId, SeatId } from "../../../protocol/Ids.ts"
import type { Party, PartyRequest, Roster } from "../../../protocol/Queue.ts"
import { isQuickRoom } from "../../../protocol/Unlisted.ts"
import { isOpen } from "../Match.ts"
import type { AnyRules } from "../Rules.ts"
import { ratingOf } from "../SavedData.ts"
import { idOf, isAmong, isDueToDisband, isWaitingRoom, peopleIn, skewMs } from "./Lineups.ts"

type Members = ReadonlyArray<string>

/** How long the others wait for an absent member before they may continue without them. */
export const absenceMs = 10_000

const seatsOf = (state: RoomState, members: Members): ReadonlyArray<SeatRecord> =>
  peopleIn(state).filter((one) => isAmong(members, one))

const isPresent = ({ awaySince }: SeatRecord): boolean => awaySince === null

/** The roster, or the one that the room would begin with. */
const rosterOf = (state: RoomState): Roster => {
  const lists = state.lineup?.parties.map(({ members }) => members) ??
    [peopleIn(state).map(({ tokenHash }) => idOf(tokenHash))]
  return state.roster ?? { parties: lists.map((members) => ({ members, revision: 0 })), departures: [] }
}

export const seatedParties = (state: RoomState): ReadonlyArray<{ seats: ReadonlyArray<SeatId>; revision: number }> =>
  rosterOf(state).parties.map(({ members, revision }) => (
    { seats: seatsOf(state, members).map(({ seat }) => seat), revision }
  ))

/** The room in which the party numbered `at` has these members. The first member of an empty party has nobody to miss. */
const withMembers = (state: RoomState, at: number, members: Members): RoomState => {
  const { match } = state
  const roster = rosterOf(state)
  const { members: before, revision } = roster.parties[at]!
  const party = { members, revision: before.length === 0 ? revision : revision + 1 }
  const next = {
    ...state,
    roster: { ...roster, parties: roster.parties.map((one, index) => index === at ? party : one) }
  }
  if (before.length === 0 || match === null || !isOpen(match)) return next
  const seats = new Set(seatsOf(state, [...before, ...members]).map(({ seat }) => seat))
  // The new ballot also refuses a "ready" that is still on its way.
  const ready = match.ready.filter((seat) => !seats.has(seat))
  return { ...next, match: { ...match, ready, ballot: match.ballot + 1 } }
}

const without = (state: RoomState, isGone: (id: string) => boolean): RoomState =>
  rosterOf(state).parties.reduce(
    (now, { members }, at) => members.some(isGone) ? withMembers(now, at, members.filter((id) => !isGone(id))) : now,
    state
  )

/** The match to which this player's party is moving, or null. */
export const destinationOf = ({ roster }: RoomState, record: SeatRecord): RoomId | null =>
  roster?.departures.find(({ members }) => isAmong(members, record))?.to ?? null

const including = (state: RoomState, record: SeatRecord): RoomState => {
  const { parties } = rosterOf(state)
  if (parties.some(({ members }) => isAmong(members, record)) || destinationOf(state, record) !== null) return state
  const at = state.lineup?.parties.findIndex(({ members }) => isAmong(members, record)) ?? 0
  return at < 0 ? state : withMembers(state, at, [...parties[at]!.members, idOf(record.tokenHash)])
}

/** Brings the roster up to date after an event. A departure forgets those who have left, so it never sends them on twice. */
export const regrouped = (before: RoomState, after: RoomState): RoomState => {
  if (after.roster === undefined || after.seats === before.seats) return after
  const gone = peopleIn(before).filter(({ seat }) => after.seats.every((one) => one.seat !== seat))
  const isGone = (id: string): boolean => gone.some((record) => isAmong([id], record))
  const departures = after.roster.departures.map(({ members, to }) => ({
    members: members.filter((id) => !isGone(id)),
    to
  }))
  const state = gone.length === 0 ? after : without({ ...after, roster: { ...after.roster, departures } }, isGone)
  return peopleIn(state).filter(isPresent).reduce(including, state)
}

/** The absent members for whom somebody is waiting. */
export const absentIn = (state: RoomState): Members =>
  state.roster?.parties.flatMap(({ members }) => {
    const present = seatsOf(state, members).filter(isPresent)
    return present.length === 0 ? [] : members.filter((id) => !present.some((record) => isAmong([id], record)))
  }) ?? []

/** The parties whose members are all there and ready, with their numbers. */
const readyParties = (state: RoomState) => {
  const { match } = state
  if (match === null || state.suspended !== undefined) return []
  return rosterOf(state).parties.flatMap(({ members }, at) => {
    const seats = seatsOf(state, members)
    const isWhole = seats.length > 0 && seats.length === members.length
    return isWhole && seats.every(({ seat }) => match.ready.includes(seat)) ? { at, seats } : []
  })
}

/** The seats whose players are waiting for the queue, or for the others whom it has chosen. */
export const searchersIn = (rules: Pick<AnyRules, "queue">, state: RoomState): ReadonlyArray<SeatId> => {
  const { lineup, match, roster } = state
  const isGathering = lineup !== undefined && match?.round === 0
  if (!isGathering && !isWaitingRoom(rules, state)) return []
  const moving = seatsOf(state, roster?.departures.flatMap(({ members }) => members) ?? [])
  const readyMovers = moving.filter(({ seat }) => match!.ready.includes(seat))
  return [...readyParties(state).flatMap(({ seats }) => seats), ...readyMovers].map(({ seat }) => seat)
}

/** The parties that are searching. Those whose match has not taken place keep their place in the queue. */
export const partiesIn = (rules: AnyRules, state: RoomState, atMs: number): ReadonlyArray<Party> => {
  const { lineup, match, roster } = state
  if (roster === undefined || !isWaitingRoom(rules, state)) return []
  return readyParties(state).map(({ at, seats }) => {
    const sinceMs = match!.round === 0 || lineup?.isCancelled ? lineup?.parties[at]!.sinceMs : undefined
    return {
      members: seats.map(({ tokenHash }) => idOf(tokenHash)),
      rating: Math.round(seats.reduce((sum, { account }) => sum + ratingOf(account?.record?.skill), 0) / seats.length),
      ...sinceMs !== undefined && sinceMs <= atMs + skewMs && { sinceMs }
    }
  })
}

/** Whether players have only waited in this room, and all have moved on. A party that has merely left keeps its code. */
export const isLeftBehind = ({ queue }: Pick<AnyRules, "queue">, state: RoomState): boolean => {
  const { match, nextSeat, outbox, room, seats } = state
  if (queue === undefined || seats.length > 0 || nextSeat === 1 || match?.round !== 0 || outbox?.pending.length) {
    return false
  }
  const { departures, parties } = rosterOf(state)
  return parties.every(({ members }) => members.length === 0) && (departures.length > 0 || isQuickRoom(room))
}

/** The ready party that has exactly these members. */
const readyPartyOf = (state: RoomState, members: Members) =>
  readyParties(state).find(({ seats }) =>
    seats.length === members.length && seats.every((one) => isAmong(members, one))
  )

const departed = (state: RoomState, members: Members, to: RoomId): RoomState => {
  const party = readyPartyOf(state, members)
  if (party === undefined) return state
  const { departures, parties } = rosterOf(state)
  const roster = {
    parties: parties.map((one, at) => at === party.at ? { ...one, members: [] } : one),
    departures: [...departures.filter((one) => one.members.length > 0), { members, to }]
  }
  return { ...state, roster }
}

export const matters = (rules: AnyRules, state: RoomState, request: PartyRequest): boolean => {
  switch (request._tag) {
    case "party":
      return state.isParty === undefined
    case "roster":
      return state.roster === undefined
    case "drop":
      return absentIn(state).includes(request.id)
    case "depart":
      return state.roster !== undefined && isWaitingRoom(rules, state) &&
        readyPartyOf(state, request.members) !== undefined
    case "line-up":
      return state.lineup === undefined
    case "disband":
      return isDueToDisband(rules, state, request.atMs)
  }
}

export const after = (state: RoomState, request: PartyRequest): RoomState => {
  switch (request._tag) {
    case "party":
      return { ...state, isParty: true }
    case "roster":
      return { ...state, roster: rosterOf(state) }
    case "drop":
      return without(state, (id) => id === request.id)
    case "depart":
      return departed(state, request.members, request.to)
    case "line-up": {
      const { roster: _, ...room } = state
      const next = { ...room, lineup: request.lineup }
      return request.hasRoster ? { ...next, roster: rosterOf(next) } : next
    }
    case "disband":
      return state.lineup === undefined ? state : { ...state, lineup: { ...state.lineup, isDisbanded: true } }
  }
}
