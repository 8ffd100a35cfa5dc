/**
 * Gather: players race for the three items on the field and dash into each other to steal them. Each item is worth a
 * point. A player who holds five wears the crown, which earns a point a second. 50 points win a round, and three rounds
 * win the game.
 *
 * Players and items ("gatherables") are squares, positioned by their top left corner in pixels. Each tick a square
 * moves by one of a few fixed strides per axis. That needs only addition and clamping, which every engine computes
 * identically, so prediction matches the host exactly.
 */
import * as Random from "../../../core/data/Random.ts"
import type { Outcome, SeatInput } from "../../../games/Game.ts"
import { seatsIn } from "../../../games/Schemas.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import { gatherRules, overlap } from "./Field.ts"
import { replaceGatherables, spawnPlace } from "./Places.ts"
import { run, runAll, steer } from "./Running.ts"
import type { GatherInput, GatherState, GatherView } from "./Schemas.ts"
import type { GatherPlace, GatherPlayer, GatherScore } from "./Schemas.ts"
import { changed, gather, nextRound, playing, rob, wear } from "./Scoring.ts"

const step = (state: GatherState, inputs: ReadonlyArray<SeatInput<GatherInput>>): GatherState => {
  const seats = seatsIn(state.scoreboard)
  const players = runAll(state, seats, inputs)
  const moved = players === state.players ? state : changed(state, { players })
  if (moved.phase.name !== "celebrating") return wear(gather(rob(moved, seats), seats), seats)
  return moved.ticks > 1 ? changed(moved, { ticks: moved.ticks - 1 }) : nextRound(moved)
}

// --- joining and leaving ---------------------------------------------------------------------------------------------

const initial = (seed: number): GatherState => {
  const nowhere: GatherPlace = { x: 0, y: 0 }
  const gatherables = Array.from({ length: gatherRules.gatherables }, () => nowhere)
  const random = Random.make(seed)
  const bare = { players: {}, gatherables, scoreboard: {}, crown: null, phase: playing, round: 1, random, ticks: 0 }
  return replaceGatherables(bare, () => true)
}

const nothing: GatherScore = { score: 0, held: 0, rounds: 0, gamesWon: 0 }

const join = (state: GatherState, seat: SeatId): GatherState => {
  if (state.players[seat] !== undefined) return state
  const { x, y } = spawnPlace(state.players)
  const player: GatherPlayer = { x, y, dx: 0, dy: 0 }
  const joined = {
    ...state,
    players: { ...state.players, [seat]: player },
    scoreboard: { ...state.scoreboard, [seat]: nothing }
  }
  return replaceGatherables(joined, (place) => overlap(place, player))
}

const leave = (state: GatherState, seat: SeatId): GatherState => {
  if (state.players[seat] === undefined) return state
  const { [String(seat)]: _player, ...players } = state.players
  const { [String(seat)]: _line, ...scoreboard } = state.scoreboard
  return { ...state, players, scoreboard }
}

/** Marks a player as away or back. Either way the player stops moving. */
const turnAway = (isAway: boolean) => (state: GatherState, seat: SeatId): GatherState => {
  const player = state.players[seat]
  if (player === undefined || (player.away ?? false) === isAway) return state
  const standing: GatherPlayer = { x: player.x, y: player.y, dx: 0, dy: 0, ...(isAway && { away: true }) }
  return { ...state, players: { ...state.players, [seat]: standing } }
}

const outcome = ({ phase, players, scoreboard }: GatherState): Outcome => ({
  standings: Object.keys(players)
    .map((seat) => ({ seat: Number(seat) as SeatId, ...scoreboard[seat] }))
    .sort((a, b) => b.rounds - a.rounds || b.score - a.score || a.seat - b.seat)
    .map(({ gamesWon, score, seat }) => ({ seat, score, gamesWon })),
  winner: phase.name === "celebrating" && players[phase.winner] !== undefined ? phase.winner : null,
  over: false
})

const viewWith = (
  { crown, gatherables, phase, round, scoreboard }: GatherView,
  players: GatherView["players"]
): GatherView => ({ players, gatherables, scoreboard, crown, phase, round })

const view = (state: GatherState): GatherView => viewWith(state, state.players)

const predict = (before: GatherView, seat: SeatId, inputs: ReadonlyArray<GatherInput>): GatherView => {
  const player = before.players[seat]
  if (player === undefined) return before
  const isCrowned = before.crown === seat
  const moved = run(inputs.reduce((steered, input) => steer(steered, input, isCrowned), player), isCrowned)
  return moved === player ? before : { ...before, players: { ...before.players, [seat]: moved } }
}

const ahead = (view: GatherView): GatherView => {
  const players = runAll(view, seatsIn(view.scoreboard), [])
  return players === view.players ? view : viewWith(view, players)
}

/** The rules as pure functions. */
export const gatherPlay = {
  initial,
  join,
  leave,
  away: turnAway(true),
  back: turnAway(false),
  step,
  view,
  ahead,
  predict,
  outcome
}
