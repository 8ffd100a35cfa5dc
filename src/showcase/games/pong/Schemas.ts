/** Pong's schemas for options, inputs, views and states. */
import { Schema } from "effect"
import { bySeat, Count, Random, Seat, seatsIn, strict } from "../../../games/Schemas.ts"
import { optional } from "../../../protocol/Optional.ts"
import { unhashed } from "../../../protocol/Unhashed.ts"
import * as Wire from "../../../protocol/Wire.ts"
import { ballHalf, boardOf, guardsOf, paddleHalf, pongRules, sides, within } from "./Board.ts"

const lagMsMax = 250
const lagTicksMax = lagMsMax * pongRules.tickRate / 1_000

const Seats = Schema.Literal(2, 3, 4)
const Points = Schema.Int.pipe(Schema.between(1, pongRules.pointsMax))

/**
 * The options of a Pong room.
 * - `seats`: the number of players, 2 to 4. The default is 2.
 * - `seatsMax`: if it is higher than `seats`, a match takes up to this many players, and the board fits their number.
 * - `points`: the score that wins, 1 to 99. The default is 5.
 * - `absence`: whether a player who stays away is replaced by a `bot` (the default) or must `forfeit`.
 * - `lagMs`: how late a move may reach the host and still hit the ball, up to 250 ms (see `LateHits`). Without it, no late
 *   move counts.
 */
export const PongOptions = Schema.Struct({
  seats: Schema.optionalWith(Seats, { default: () => 2 as const }),
  seatsMax: optional(Seats),
  points: Schema.optionalWith(Points, { default: () => 5 }),
  absence: Schema.optionalWith(Schema.Literal("bot", "forfeit"), { default: () => "bot" as const }),
  lagMs: optional(Schema.Int.pipe(Schema.between(0, lagMsMax)))
}).annotations(strict)
export type PongOptions = typeof PongOptions.Type

const Move = Schema.Literal(-1, 0, 1)

/** The paddle's direction, which applies until the next input: −1 is up or left, and 1 is down or right. */
export const PongInput = Schema.Struct({ move: Move }).annotations(strict)
export interface PongInput extends Schema.Schema.Type<typeof PongInput> {}

const SideName = Schema.Literal(...sides)

/** Loose bounds that fit every board. `isConsistent` checks them against the actual one. */
const Across = Schema.Number.pipe(Schema.between(0, boardOf(2).width))
const Along = Schema.Number.pipe(Schema.between(paddleHalf, boardOf(4).width - paddleHalf))
const Speed = Schema.Number.pipe(Schema.between(-pongRules.speedMax, pongRules.speedMax))

const Ball = Schema.Struct({ x: Across, y: Across, vx: Speed, vy: Speed })

const Paddle = Schema.Struct({
  side: SideName,
  /** The position of its middle along the side, in pixels. */
  at: Along,
  move: Move
})
export interface PongPaddle extends Schema.Schema.Type<typeof Paddle> {}

/** The most recent goal. */
const Goal = Schema.Struct({
  on: Seat,
  /** The seat that scored, or null if nobody did. */
  by: Schema.NullOr(Seat),
  side: SideName,
  /** Where along the side the ball went in. */
  at: Across
})
export interface PongGoal extends Schema.Schema.Type<typeof Goal> {}

/** `waiting`: for players. `serving`: the ball rests in the middle until `serveIn` is 0. `over`: there is a winner. */
const Phase = Schema.Literal("waiting", "serving", "playing", "over")
export type PongPhase = typeof Phase.Type

/** The view that clients receive. */
export const PongView = Schema.Struct({
  seats: Seats.annotations(Wire.rare),
  /** The score that wins. */
  points: Points.annotations(Wire.rare),
  phase: Phase.annotations(Wire.rare),
  /** The paddles of the players in the match. */
  paddles: bySeat(Paddle),
  scores: bySeat(Schema.Int.pipe(Schema.between(0, pongRules.pointsMax))).annotations(Wire.rare),
  /** During a serve the ball waits in the centre, but already has its launch velocity. */
  ball: Ball,
  /** Ticks until the serve. */
  serveIn: Schema.Int.pipe(Schema.between(0, pongRules.serveTicks)),
  /** The number of serves, including the upcoming one. */
  serves: Count.annotations(Wire.rare),
  /** Hits since the serve. */
  rally: Count.annotations(Wire.rare),
  /** The seats that have touched the ball since the serve, most recent first, without duplicates. */
  touched: Schema.Array(Seat).pipe(Schema.maxItems(pongRules.seatsMax)).annotations(Wire.rare),
  goal: Schema.NullOr(Goal).annotations(Wire.rare),
  winner: Schema.NullOr(Seat).annotations(Wire.rare)
})
export interface PongView extends Schema.Schema.Type<typeof PongView> {}

const LagTicks = Schema.Int.pipe(Schema.between(0, lagTicksMax))

/** What `LateHits` remembers. Only rooms with `lagMs` have it. */
const Late = Schema.Struct({
  ticks: LagTicks,
  /** Each paddle's positions in the last `ticks` ticks, and for how many more ticks its last turn counts as recent. */
  trails: bySeat(Schema.Struct({ at: Schema.Array(Along).pipe(Schema.maxItems(lagTicksMax + 1)), turned: LagTicks })),
  /** A ball that passed a paddle `age` ticks ago. `at` is where that paddle was when it covered the spot, if it has. */
  miss: Schema.NullOr(
    Schema.Struct({ side: SideName, ball: Ball, age: LagTicks, at: Schema.NullOr(Along), hasTurned: Schema.Boolean })
  )
}).annotations(unhashed)
export interface PongLate extends Schema.Schema.Type<typeof Late> {}

const State = Schema.Struct({
  ...PongView.fields,
  random: Random,
  late: optional(Late),
  /** Only rooms with the option `seatsMax` have it. */
  seatsMax: optional(Seats.annotations(unhashed))
})
export interface PongState extends Schema.Schema.Type<typeof State> {}

const isOnBoard = ({ ball: { x, y }, seats }: PongState): boolean => {
  const { height, width } = boardOf(seats)
  return x >= ballHalf && x <= width - ballHalf && y >= ballHalf && y <= height - ballHalf
}

/** Whether each paddle is on a different side that this match uses, and within its range. */
const areGuarding = ({ paddles, scores, seats }: PongState, many: number): boolean => {
  const guards = guardsOf(paddles, seatsIn(scores))
  let guarding = 0
  for (let at = 0; at < seats; at++) {
    const guard = guards[sides[at]]
    if (guard !== null && within(sides[at], boardOf(seats), guards, guard.at) === guard.at) guarding++
  }
  return guarding === many
}

const isPhaseRight = ({ phase, serveIn, serves, winner, seats }: PongState, many: number): boolean => {
  if ((phase === "serving") !== (serveIn > 0) || (phase === "over") !== (winner !== null)) return false
  if (phase === "waiting") return serves === 0 && many < seats
  return serves > 0 && many <= seats && (phase === "over" || many >= pongRules.seatsMin)
}

const isConsistent = (state: PongState): boolean => {
  const { paddles, points, scores, touched } = state
  const seats = seatsIn(scores)
  return Object.keys(paddles).length === seats.length &&
    seats.every((seat) => paddles[seat] !== undefined && scores[seat]! <= points) &&
    isOnBoard(state) && areGuarding(state, seats.length) && isPhaseRight(state, seats.length) &&
    touched.every((seat, at) => touched.indexOf(seat) === at && paddles[seat] !== undefined)
}

export const PongState: Schema.Schema<PongState> = State.pipe(
  Schema.filter(isConsistent, {
    message: () =>
      "expected the ball and paddles on the board, a side and a score for each player, and a phase consistent with the serve and the winner",
    ...strict
  })
)
