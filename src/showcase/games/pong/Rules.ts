/**
 * Pong for two to four players. Each guards one side of the board, and the first to reach the target score wins.
 *
 * The ball speeds up with every hit, and its angle depends on where it hits the paddle. See `pong/Board` for the
 * dimensions and `pong/Ball` for the physics.
 *
 * - The match begins once all seats are taken. Until then players can try their paddles. Latecomers watch.
 * - A player concedes when the ball reaches their edge. With two players the opponent scores. With more, the last
 *   opponent to touch the ball scores, or nobody if no opponent has touched it since the serve.
 * - 90 ticks after a point, the ball is served from the centre towards a random guarded side.
 * - With the option `lagMs`, a move that reaches the host late can still hit the ball (`pong/LateHits`).
 * - When a player leaves, their side becomes a wall. The last remaining player wins.
 */
import { Record, Schema } from "effect"
import * as Random from "../../../core/data/Random.ts"
import type { Outcome, SeatInput } from "../../../games/Game.ts"
import { seatsIn } from "../../../games/Schemas.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import { type Flight, fly, restingBall, serve, speedAfter, struck, turnedToGuards } from "./Ball.ts"
import {
  along,
  type Board,
  boardOf,
  type Guards,
  guardsOf,
  isAcross,
  pongRules,
  type Side,
  sides,
  within
} from "./Board.ts"
import * as LateHits from "./LateHits.ts"
import type { PongInput, PongState, PongView } from "./Schemas.ts"
import { type PongGoal, PongOptions, type PongPaddle } from "./Schemas.ts"

// --- paddles ---------------------------------------------------------------------------------------------------------

type Paddles = PongView["paddles"]
/** The new direction of each seat that sent an input in this tick. */
type Moves = ReadonlyMap<number, PongPaddle["move"]>

const moveOf = (inputs: ReadonlyArray<PongInput>, before: PongPaddle["move"]): PongPaddle["move"] =>
  inputs.at(-1)?.move ?? before

/** Moves each paddle one tick in its latest direction. Paddles that do not change keep their identity. */
const movePaddles = (paddles: Paddles, board: Board, guards: Guards, moves: Moves): Paddles => {
  let next: Record<string, PongPaddle> | null = null
  for (const guard of [guards.left, guards.right, guards.top, guards.bottom]) {
    if (guard === null) continue
    const { seat } = guard
    const paddle = paddles[seat]
    const move = moves.get(seat) ?? paddle.move
    const at = within(paddle.side, board, guards, paddle.at + move * pongRules.paddleSpeed)
    if (at === paddle.at && move === paddle.move) continue
    next ??= { ...paddles }
    next[seat] = { side: paddle.side, at, move }
  }
  return next ?? paddles
}

/** Moves paddles into their allowed ranges, which shrink when a neighbour joins. */
const clampPaddles = (paddles: Paddles, board: Board): Paddles => {
  const guards = guardsOf(paddles)
  return Record.map(paddles, ({ at, move, side }): PongPaddle => ({ side, at: within(side, board, guards, at), move }))
}

// --- points ----------------------------------------------------------------------------------------------------------

const seatsOf = (paddles: Paddles): ReadonlyArray<SeatId> => Object.keys(paddles).map((seat) => Number(seat) as SeatId)

/** Starts a serve in a new random direction. */
const serving = (state: PongState): PongState => {
  const [ball, random] = serve(state.random, boardOf(state.seats), guardsOf(state.paddles))
  return { ...state, phase: "serving", ball, random, serveIn: pongRules.serveTicks, rally: 0, touched: [] }
}

const over = (state: PongState, winner: SeatId): PongState => ({
  ...state,
  phase: "over",
  ball: restingBall(boardOf(state.seats)),
  serveIn: 0,
  rally: 0,
  touched: [],
  winner
})

/** The seat that scores when seat `on` concedes, or null if nobody does. */
const scorer = ({ paddles, touched }: PongView, on: SeatId): SeatId | null => {
  const others = seatsOf(paddles).filter((seat) => seat !== on)
  if (others.length === 1) return others[0]
  return touched.find((seat) => seat !== on) ?? null
}

const score = (state: PongState, side: Side): PongState => {
  const on = guardsOf(state.paddles)[side]!.seat
  const by = scorer(state, on)
  const goal: PongGoal = { on, by, side, at: along(side, state.ball) }
  if (by === null) return serving({ ...state, goal, serves: state.serves + 1 })
  const points = state.scores[by] + 1
  const scored = { ...state, goal, scores: { ...state.scores, [by]: points } }
  return points >= state.points ? over(scored, by) : serving({ ...scored, serves: state.serves + 1 })
}

// --- a tick ----------------------------------------------------------------------------------------------------------

/** For the changes of every tick. V8 copies and reads the result of a spread several times more slowly. */
const changed = <View extends PongView>(view: View, change: Partial<PongView>): View => Object.assign({}, view, change)

const landed = <View extends PongView>(
  view: View,
  paddles: Paddles,
  { ball, hits }: Pick<Flight, "ball" | "hits">
): View => {
  if (hits.length === 0) return changed(view, { paddles, ball })
  const touched = [...new Set([...[...hits].reverse(), ...view.touched])]
  return { ...view, paddles, ball, rally: view.rally + hits.length, touched }
}

/**
 * Advances one tick without scoring: first the paddles, then the ball. A ball that reaches a goal stops at the edge.
 */
const advance = <View extends PongView>(
  view: View,
  moves: Moves
): { readonly view: View; readonly goal: Side | null; readonly miss?: Flight["miss"] } => {
  const board = boardOf(view.seats)
  const seats = seatsIn(view.scores)
  const guards = guardsOf(view.paddles, seats)
  const paddles = movePaddles(view.paddles, board, guards, moves)
  switch (view.phase) {
    case "over":
      return { view, goal: null }
    case "waiting":
      return { view: paddles === view.paddles ? view : changed(view, { paddles }), goal: null }
    case "serving": {
      const serveIn = view.serveIn - 1
      return { view: changed(view, { paddles, serveIn, phase: serveIn > 0 ? "serving" : "playing" }), goal: null }
    }
    case "playing": {
      const flight = fly(view.ball, board, paddles === view.paddles ? guards : guardsOf(paddles, seats), view.rally)
      return { view: landed(view, paddles, flight), goal: flight.goal, miss: flight.miss }
    }
  }
}

const noMoves: Moves = new Map()

const movesOf = (inputs: ReadonlyArray<SeatInput<PongInput>>): Moves =>
  inputs.length === 0 ? noMoves : new Map(inputs.map(({ input, seat }) => [seat, input.move]))

/** Bounces the ball where it passed the paddle, and moves it on to where the player already sees it. */
const hitLate = (state: PongState, { age, at, ball, side }: NonNullable<LateHits.Review["hit"]>): PongState => {
  const { paddles, rally, seats } = state
  const guards = guardsOf(paddles)
  let next = landed(state, paddles, { ball: struck(side, ball, at, speedAfter(rally + 1)), hits: [guards[side]!.seat] })
  for (let tick = 0; tick < age; tick++) {
    next = landed(next, paddles, fly(next.ball, boardOf(seats), guards, next.rally))
  }
  return next
}

const step = (state: PongState, inputs: ReadonlyArray<SeatInput<PongInput>>): PongState => {
  const { goal, miss = null, view } = advance(state, movesOf(inputs))
  if (state.late === undefined || state.phase === "over") return goal === null ? view : score(view, goal)
  const { hit, late } = LateHits.review(state.late, state, view, miss)
  const next = { ...view, late }
  if (hit !== null) return hitLate(next, hit)
  // The ball waits at the edge while a late move could still save it.
  return goal === null || late.miss !== null ? next : score(next, goal)
}

/** Predicts a whole tick. Other paddles keep their direction, and a ball that reaches a goal waits at the edge. */
const predict = (view: PongView, seat: SeatId, inputs: ReadonlyArray<PongInput>): PongView => {
  const own = view.paddles[seat]
  return own === undefined ? view : advance(view, new Map([[seat, moveOf(inputs, own.move)]])).view
}

// --- joining and leaving ---------------------------------------------------------------------------------------------

const decodeOptions = Schema.decodeUnknownSync(PongOptions)

const initial = (seed: number, options: unknown = {}): PongState => {
  const { lagMs = 0, points, seats, seatsMax = seats } = decodeOptions(options)
  return {
    seats,
    points,
    phase: "waiting",
    paddles: {},
    scores: {},
    ball: restingBall(boardOf(seats)),
    serveIn: 0,
    serves: 0,
    rally: 0,
    touched: [],
    goal: null,
    winner: null,
    random: Random.make(seed),
    ...(lagMs > 0 && { late: LateHits.initial(lagMs) }),
    ...(seatsMax > seats && { seatsMax })
  }
}

/** Whether the board may still get another side. The players of a match all join before its first tick. */
const canGrow = ({ phase, seats, seatsMax = seats, serveIn, serves }: PongState): boolean =>
  seats < seatsMax && phase === "serving" && serves === 1 && serveIn === pongRules.serveTicks

/** The same players, waiting for one more. */
const grown = (state: PongState): PongState => {
  const seats = state.seats + 1 as PongState["seats"]
  const empty = {
    phase: "waiting",
    paddles: {},
    scores: {},
    ball: restingBall(boardOf(seats)),
    serveIn: 0,
    serves: 0
  } as const
  return seatsOf(state.paddles).reduce(join, { ...state, ...empty, seats })
}

const join = (state: PongState, seat: SeatId): PongState => {
  if (state.paddles[seat] !== undefined) return state
  if (state.phase !== "waiting") return canGrow(state) ? join(grown(state), seat) : state
  const board = boardOf(state.seats)
  const guards = guardsOf(state.paddles)
  const side = sides.find((side) => guards[side] === null)!
  const at = (isAcross(side) ? board.height : board.width) / 2
  const paddles = clampPaddles({ ...state.paddles, [seat]: { side, at, move: 0 } }, board)
  const joined = { ...state, paddles, scores: { ...state.scores, [seat]: 0 } }
  return Object.keys(paddles).length < state.seats ? joined : serving({ ...joined, serves: 1 })
}

const leave = (state: PongState, seat: SeatId): PongState => {
  const gone = state.paddles[seat]
  if (gone === undefined) return state
  const { [String(seat)]: _paddle, ...paddles } = state.paddles
  const { [String(seat)]: _line, ...scores } = state.scores
  const touched = state.touched.filter((other) => other !== seat)
  const left: PongState = { ...state, paddles, scores, touched }
  if (state.phase === "waiting" || state.phase === "over") return left
  const others = seatsOf(paddles)
  if (others.length === 1) return over(left, others[0])
  if (state.phase === "serving") return serving(left)
  return { ...left, ball: turnedToGuards(state.ball, guardsOf(paddles)) }
}

/** `outcome` is called every tick, and the scores seldom change. Each seat with a paddle has a score. */
const standingsByScores = new WeakMap<PongState["scores"], Pick<Outcome, "standings" | "winner">>()

const standingsOf = ({ paddles, scores, winner }: PongState): Outcome["standings"] => {
  const known = standingsByScores.get(scores)
  if (known?.winner === winner) return known.standings
  const standings = seatsOf(paddles)
    .map((seat) => ({ seat, score: scores[seat], gamesWon: seat === winner ? 1 : 0 }))
    .sort((a, b) => b.gamesWon - a.gamesWon || b.score - a.score || a.seat - b.seat)
  standingsByScores.set(scores, { standings, winner })
  return standings
}

const outcome = (state: PongState): Outcome => ({
  standings: standingsOf(state),
  winner: state.winner,
  over: state.phase === "over"
})

const view = (state: PongState): PongView => {
  const { ball, goal, paddles, phase, points, rally, scores, seats, serveIn, serves, touched, winner } = state
  return { seats, points, phase, paddles, scores, ball, serveIn, serves, rally, touched, goal, winner }
}

const ahead = (before: PongView): PongView => advance(before, noMoves).view

/** The rules as pure functions. `initial` takes `PongOptions`, and throws a ParseError if they are invalid. */
export const pongPlay = { initial, join, leave, step, view, ahead, predict, outcome }
