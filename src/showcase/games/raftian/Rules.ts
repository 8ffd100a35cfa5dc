/**
 * Raftian: cities attack each other until one is left standing.
 *
 * The game runs on a committed Raft log and has no clock. `step` applies one batch of commands in order, and joining
 * and leaving are log entries too.
 * - A city has 100 HP and a hit takes up to 30. At 0 it has fallen for the rest of the round.
 * - Only cities that are standing, present and part of the current round can attack or be attacked.
 * - A city that is away keeps its HP and can still win, so a silent node never decides a round.
 * - A round begins with its first hit, and later arrivals wait for the next. The last city standing wins, and the win
 *   is shown until a player sends `again`.
 */
import { Record } from "effect"
import type { Outcome, SeatInput } from "../../../games/Game.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import { raftianPlaces, raftianRules } from "./Board.ts"
import type { RaftianInput, RaftianState } from "./Schemas.ts"
import {
  isInGame,
  knownIn,
  type RaftianCity,
  type RaftianEvent,
  type RaftianPerson,
  type RaftianPhase,
  stands
} from "./Schemas.ts"

const open: RaftianPhase = { name: "open" }
const fighting: RaftianPhase = { name: "fighting" }

const seatsOf = (cities: RaftianState["cities"]): ReadonlyArray<SeatId> =>
  Object.keys(cities).map(Number) as Array<SeatId>

const withCity = (state: RaftianState, seat: SeatId, city: RaftianCity): RaftianState => ({
  ...state,
  cities: { ...state.cities, [seat]: city }
})

/**
 * Appends an event to the bounded list that the page shows as text and animations. Events are numbered consecutively
 * and the numbers never restart, so a client can show each one once and count those it missed.
 */
const record = (state: RaftianState, event: RaftianEvent): RaftianState => {
  const happened = state.happened + 1
  const happenings = [...state.happenings, { ...event, number: happened }].slice(-raftianRules.happeningsMax)
  return { ...state, happened, happenings }
}

/** Drops the profiles that the state no longer refers to. */
const forget = (state: RaftianState): RaftianState => {
  const known = knownIn(state)
  const kept = Record.filter(state.people, (_, seat) => known.has(Number(seat)))
  return Record.size(kept) === Record.size(state.people) ? state : { ...state, people: kept }
}

// --- rounds ----------------------------------------------------------------------------------------------------------

/** Ends the round when only one city is left standing. */
const decide = (state: RaftianState): RaftianState => {
  if (state.phase.name !== "fighting") return state
  const standing = seatsOf(state.cities).filter((seat) => stands(state.cities[seat]!))
  if (standing.length !== 1) return state
  const [winner] = standing as [SeatId]
  const city = state.cities[winner]!
  const won = withCity(state, winner, { ...city, gamesWon: city.gamesWon + 1 })
  return record({ ...won, phase: { name: "won", winner } }, { kind: "won", by: winner })
}

/** Restores every city's HP and admits the cities that were waiting. */
const nextRound = (state: RaftianState): RaftianState => {
  const cities = Record.map(
    state.cities,
    ({ waits: _waits, ...city }): RaftianCity => ({ ...city, hp: raftianRules.hp })
  )
  return { ...state, cities, phase: open, round: state.round + 1 }
}

// --- commands --------------------------------------------------------------------------------------------------------

const attack = (state: RaftianState, by: SeatId, on: SeatId): RaftianState => {
  const target = state.cities[on]
  if (state.phase.name === "won" || by === on || target === undefined || !isInGame(state.cities[by])) return state
  // Record the miss, so that the attacker learns what happened.
  if (!isInGame(target)) return record(state, { kind: "missed", by, on })
  const damage = Math.min(raftianRules.damage, target.hp)
  const hp = target.hp - damage
  const hit = record(
    { ...withCity(state, on, { ...target, hp }), phase: fighting },
    { kind: "hit", by, on, damage, hp }
  )
  return hp > 0 ? hit : decide(record(hit, { kind: "fell", by, on }))
}

const again = (state: RaftianState, by: SeatId): RaftianState => {
  const city = state.cities[by]
  if (state.phase.name !== "won" || city === undefined || city.away) return state
  return record(nextRound(state), { kind: "again", by })
}

const step = (state: RaftianState, inputs: ReadonlyArray<SeatInput<RaftianInput>>): RaftianState => {
  let next = state
  for (const { input, seat } of inputs) {
    next = "attacks" in input ? attack(next, seat, input.attacks) : again(next, seat)
  }
  return next === state ? state : forget(next)
}

// --- joining and leaving ---------------------------------------------------------------------------------------------

const initial = (): RaftianState => ({ cities: {}, phase: open, round: 1, happenings: [], happened: 0, people: {} })

const join = (state: RaftianState, seat: SeatId, { color, name }: RaftianPerson): RaftianState => {
  if (state.cities[seat] !== undefined) return state
  const taken = new Set(Object.values(state.cities).map(({ place }) => place))
  const place = raftianPlaces.findIndex((_, index) => !taken.has(index))
  if (place < 0) return state
  const waits = state.phase.name === "open" ? {} : { waits: true as const }
  const joined = withCity(state, seat, { place, hp: raftianRules.hp, gamesWon: 0, ...waits })
  return forget(
    record({ ...joined, people: { ...state.people, [seat]: { name, color } } }, { kind: "joined", by: seat })
  )
}

const leave = (state: RaftianState, seat: SeatId): RaftianState => {
  if (state.cities[seat] === undefined) return state
  const { [String(seat)]: _city, ...cities } = state.cities
  const left = decide(record({ ...state, cities }, { kind: "left", by: seat }))
  const isDeserted = Object.keys(cities).length === 0 && left.phase.name !== "open"
  return forget(isDeserted ? nextRound(left) : left)
}

const away = (state: RaftianState, seat: SeatId): RaftianState => {
  const city = state.cities[seat]
  if (city === undefined || city.away) return state
  return forget(record(withCity(state, seat, { ...city, away: true }), { kind: "away", by: seat }))
}

const back = (state: RaftianState, seat: SeatId): RaftianState => {
  const city = state.cities[seat]
  if (city === undefined || !city.away) return state
  const { away: _away, ...here } = city
  return forget(record(withCity(state, seat, here), { kind: "back", by: seat }))
}

const outcome = ({ cities, phase }: RaftianState): Outcome => ({
  standings: seatsOf(cities)
    .filter((seat) => !cities[seat]!.away)
    .map((seat) => ({ seat, score: cities[seat]!.hp, gamesWon: cities[seat]!.gamesWon }))
    .sort((a, b) => b.gamesWon - a.gamesWon || b.score - a.score || a.seat - b.seat),
  winner: phase.name === "won" && seatsOf(cities).some((seat) => seat === phase.winner && stands(cities[seat]!))
    ? phase.winner
    : null,
  over: false
})

/** The rules as pure functions. */
export const raftianPlay = { initial, join, leave, away, back, step, outcome }
