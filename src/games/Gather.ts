/**
 * Gather: squares on a field run for the three things that lie on it, and dash into each other to take what they have. Each is
 * a point; who holds five wears the crown, which is a point a second. 50 points win the round, and three rounds the game.
 *
 * Rows A12 to A17 of the features. The first Gather moved 10 px five times a second, put everyone at (0, 0) and scored
 * on equal coordinates only.
 *
 * Players and gatherables are squares, given by their upper left corner in pixels. A square moves by one of few fixed strides
 * per axis and tick, added and clamped, which every engine computes to the same bit: prediction agrees with the host exactly.
 */
import * as Random from "../core/Random.ts"
import type { SeatId } from "../protocol/Ids.ts"
import { define, type Outcome, type SeatInput } from "./Game.ts"
import { gatherBot } from "./gather/Bot.ts"
import { gatherRules, overlap } from "./gather/Field.ts"
import { replaceGatherables, spawnPlace } from "./gather/Places.ts"
import { run, runAll, steer } from "./gather/Running.ts"
import {
  GatherInput,
  type GatherPlace,
  type GatherPlayer,
  type GatherScore,
  GatherState,
  GatherView
} from "./gather/Schemas.ts"
import { gather, nextRound, playing, rob, wear } from "./gather/Scoring.ts"

const step = (state: GatherState, inputs: ReadonlyArray<SeatInput<GatherInput>>): GatherState => {
  const players = runAll(state, inputs)
  const moved = players === state.players ? state : { ...state, players }
  if (moved.phase.name !== "celebrating") return wear(gather(rob(moved)))
  return moved.ticks > 1 ? { ...moved, ticks: moved.ticks - 1 } : nextRound(moved)
}

// --- coming and going ------------------------------------------------------------------------------------------------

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
  const player: GatherPlayer = { ...spawnPlace(state.players), dx: 0, dy: 0 }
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

/** Whoever goes or comes back stands still. */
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
  const players = runAll(view, [])
  return players === view.players ? view : viewWith(view, players)
}

/** The game. Its options are not used; see the head of this file for the rules. */
export const Gather = define<GatherState, GatherInput, GatherView>({
  name: "gather",
  version: 2,
  tickRate: gatherRules.tickRate,
  ordering: "tick",
  seats: { min: 1, max: gatherRules.seatsMax },
  State: GatherState,
  Input: GatherInput,
  initial,
  join,
  leave,
  away: turnAway(true),
  back: turnAway(false),
  step,
  view,
  View: GatherView,
  ahead,
  outcome,
  predict,
  bot: gatherBot
})
