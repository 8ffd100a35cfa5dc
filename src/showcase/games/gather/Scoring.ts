/** Gather's scoring: collecting and stealing items, the crown, points and rounds. */
import { Record } from "effect"
import type { SeatId } from "../../../protocol/Ids.ts"
import { distanceSquared, gatherRules, overlap } from "./Field.ts"
import { replaceGatherables } from "./Places.ts"
import { dashes } from "./Running.ts"
import type { GatherPhase, GatherPlace, GatherScore, GatherState, GatherView } from "./Schemas.ts"

const { breathTicks, celebrationTicks, handful, pointsToWin, rounds, roundsToWin, tickRate, triumphTicks } = gatherRules

type Seats = ReadonlyArray<SeatId>

export const playing: GatherPhase = { name: "playing" }

/** For the changes of every tick. V8 reads the result of a spread several times more slowly. */
export const changed = (state: GatherState, change: Partial<GatherState>): GatherState =>
  Object.assign({}, state, change)

/** Whether a seat plays in this round. A final is only for the present players with the most round wins. */
export const takesPart = ({ players, round, scoreboard }: GatherView, seat: string | number): boolean =>
  round <= rounds ||
  Object.keys(players).every((other) => players[other].away || scoreboard[other].rounds <= scoreboard[seat].rounds)

const withLine = (state: GatherState, seat: string | number, change: Partial<GatherScore>): GatherState => ({
  ...state,
  scoreboard: { ...state.scoreboard, [seat]: { ...state.scoreboard[seat], ...change } }
})

const win = (state: GatherState, winner: SeatId): GatherState => {
  const { round, scoreboard } = state
  const line = scoreboard[winner]
  const won = line.rounds + 1
  const isAhead = Object.keys(scoreboard).every((seat) => Number(seat) === winner || scoreboard[seat].rounds < won)
  const of = won === roundsToWin || round > rounds || (round === rounds && isAhead) ? "game" : "round"
  return {
    ...withLine(state, winner, { rounds: won, gamesWon: line.gamesWon + 1 }),
    phase: { name: "celebrating", winner, of },
    ticks: of === "game" ? triumphTicks : celebrationTicks
  }
}

/** Awards a point, which may win the round. */
const point = (state: GatherState, seat: SeatId): GatherState => {
  const score = state.scoreboard[seat].score + 1
  const next = withLine(state, seat, { score })
  return score === pointsToWin ? win(next, seat) : next
}

/** Awards a point, and the item too if the player can hold another. */
const get = (state: GatherState, seat: SeatId): GatherState => {
  const { held } = state.scoreboard[seat]
  return point(held < handful ? withLine(state, seat, { held: held + 1 }) : state, seat)
}

const canWear = ({ players, scoreboard }: GatherState, seat: SeatId): boolean =>
  scoreboard[seat]?.held === handful && !players[seat].away

// --- dashing into others ---------------------------------------------------------------------------------------------

/** The nearest player that a dashing player touches and can steal from. Ties go to the lowest seat. */
const victimOf = (state: GatherState, seats: Seats, seat: SeatId): SeatId | null => {
  const player = state.players[seat]
  let victim: SeatId | null = null
  let nearest = Infinity
  for (const other of seats) {
    const them = state.players[other]
    if (other === seat || them.away || dashes(them) || !overlap(player, them)) continue
    const distance = distanceSquared(player, them)
    if (distance >= nearest || state.scoreboard[other].held === 0 || !takesPart(state, other)) continue
    victim = other
    nearest = distance
  }
  return victim
}

/**
 * A player who dashes into another steals an item, and the crown too if the victim wore it and the thief now holds
 * five. Both then enter the dash cooldown. Two dashing players cannot steal from each other.
 */
export const rob = (state: GatherState, seats: Seats): GatherState => {
  const { players: before } = state
  let next = state
  for (const seat of seats) {
    if (!dashes(before[seat]) || !takesPart(state, seat)) continue
    const victim = victimOf(state, seats, seat)
    if (victim === null || next.scoreboard[victim].held === 0 || next.phase.name !== "playing") continue
    const { [seat]: robber, [victim]: robbed } = next.players
    const players = {
      ...next.players,
      [seat]: { ...robber, rest: breathTicks },
      [victim]: { ...robbed, rest: breathTicks }
    }
    const lost = withLine({ ...next, players }, victim, { held: next.scoreboard[victim].held - 1 })
    next = get(lost, seat)
    if (next.crown === victim && canWear(next, seat)) next = { ...next, crown: seat }
  }
  return next
}

// --- gathering -------------------------------------------------------------------------------------------------------

interface Touch {
  readonly seat: SeatId
  readonly place: GatherPlace
  readonly distance: number
}

/**
 * The items collected in this tick, nearest first. An item that several players touch goes to the one whose centre is
 * nearest, and ties go to the lowest seat.
 */
const touches = (state: GatherState, seats: Seats): ReadonlyArray<Touch> => {
  const { gatherables, players } = state
  const found: Array<Touch> = []
  for (const place of gatherables) {
    let nearest: Touch | null = null
    for (const seat of seats) {
      const player = players[seat]
      if (player.away || !overlap(player, place) || !takesPart(state, seat)) continue
      const distance = distanceSquared(player, place)
      if (nearest === null || distance < nearest.distance) nearest = { seat, place, distance }
    }
    if (nearest !== null) found.push(nearest)
  }
  return found.length < 2 ? found : found.sort((a, b) => a.distance - b.distance || a.seat - b.seat)
}

/** Awards each touched item, stopping if someone wins. */
export const gather = (state: GatherState, seats: Seats): GatherState => {
  let next = state
  for (const { place, seat } of touches(state, seats)) {
    if (next.phase.name !== "playing") return next
    next = replaceGatherables(get(next, seat), (other) => other === place)
  }
  return next
}

// --- the crown -------------------------------------------------------------------------------------------------------

/** The wearer keeps the crown while eligible. After that it goes to the lowest eligible seat. */
const wearerOf = (state: GatherState, seats: Seats): SeatId | null => {
  if (state.crown !== null && canWear(state, state.crown)) return state.crown
  for (const seat of seats) if (canWear(state, seat)) return seat
  return null
}

/** Updates the crown and awards its wearer a point each second. */
export const wear = (state: GatherState, seats: Seats): GatherState => {
  if (state.phase.name !== "playing") return state
  const crown = wearerOf(state, seats)
  if (crown === null) return state.crown === null ? state : { ...state, crown }
  const ticks = state.ticks + 1
  return ticks < tickRate ? changed(state, { crown, ticks }) : point(changed(state, { crown, ticks: 0 }), crown)
}

// --- rounds ----------------------------------------------------------------------------------------------------------

/** Resets the scores and moves all items, so that nobody can wait on top of one. */
export const nextRound = (state: GatherState): GatherState => {
  const isNewGame = state.phase.name === "celebrating" && state.phase.of === "game"
  const scoreboard = Record.map(
    state.scoreboard,
    ({ gamesWon, rounds }): GatherScore => ({ score: 0, held: 0, rounds: isNewGame ? 0 : rounds, gamesWon })
  )
  const round = isNewGame ? 1 : state.round + 1
  return replaceGatherables({ ...state, scoreboard, crown: null, phase: playing, ticks: 0, round }, () => true)
}
