/**
 * Pong's constants and board geometry. Positions are expressed relative to a side (distance from it, speed towards it,
 * position along it), so the rules are written once for all four sides.
 */
import type { SeatId } from "../../../protocol/Ids.ts"

/** Pong's constants. Lengths are in pixels, speeds in pixels per tick and times in ticks. */
export const pongRules = {
  tickRate: 60,
  /** The side length of the square ball. */
  ball: 10,
  paddleLength: 80,
  paddleThickness: 10,
  /** The gap between a paddle and its edge of the board. */
  paddleInset: 30,
  paddleSpeed: 5,
  /** The ball's initial speed. Each hit multiplies it by `speedGrowth`, up to `speedMax`. */
  serveSpeed: 6,
  speedGrowth: 1.06,
  speedMax: 15,
  /** The slope of a ball hit with the very end of a paddle: pixels along the side per pixel away from it. */
  slopeMax: 1.5,
  /** The delay before a serve (1.5 s), after a point or after the last player joins. */
  serveTicks: 90,
  seatsMin: 2,
  seatsMax: 4,
  pointsMax: 99
} as const

export type Side = "left" | "right" | "top" | "bottom"

/** The sides, in the order in which they are assigned to players. */
export const sides: ReadonlyArray<Side> = ["left", "right", "top", "bottom"]

export interface Board {
  readonly width: number
  readonly height: number
}

const boardOfTwo: Board = { width: 800, height: 400 }
const squareBoard: Board = { width: 600, height: 600 }

/** Two players face each other on a wide board. Three or four get one side each of a square. */
export const boardOf = (seats: number): Board => seats === 2 ? boardOfTwo : squareBoard

/** The ball's centre, and its velocity per tick. */
export interface PongBall {
  readonly x: number
  readonly y: number
  readonly vx: number
  readonly vy: number
}

/** The seat that guards a side, and the position of its paddle's middle along that side. */
export interface Guard {
  readonly seat: SeatId
  readonly at: number
}

/** A side that nobody guards is a wall. */
export type Guards = { readonly [side in Side]: Guard | null }

export const ballHalf = pongRules.ball / 2
export const paddleHalf = pongRules.paddleLength / 2

/** How far from the edge the ball's centre is when the ball touches a paddle's face. */
export const faceDepth = pongRules.paddleInset + pongRules.paddleThickness + ballHalf

/** The farthest that the ball's centre can be from a paddle's middle, along the side, and still be hit. */
export const reach = paddleHalf + ballHalf

/** The minimum fraction of the ball's speed that is directed away from the paddle's side after a hit. */
export const awayShareMin = 1 / Math.sqrt(1 + pongRules.slopeMax * pongRules.slopeMax)

/** Whether the ball approaches this side horizontally. */
export const isAcross = (side: Side): boolean => side === "left" || side === "right"

/** Whether the side is at the far end of its axis. */
const isLast = (side: Side): boolean => side === "right" || side === "bottom"

/** Converts a distance from a side's edge to a board coordinate, or the reverse. */
const mirrored = (side: Side, { height, width }: Board, at: number): number =>
  isLast(side) ? (isAcross(side) ? width : height) - at : at

/** How far the ball's centre is from a side's edge. */
export const depthTo = (side: Side, board: Board, { x, y }: PongBall): number =>
  mirrored(side, board, isAcross(side) ? x : y)

/** The ball's speed towards a side. Negative if it is moving away. */
export const approachTo = (side: Side, { vx, vy }: PongBall): number => {
  const speed = isAcross(side) ? vx : vy
  return isLast(side) ? speed : -speed
}

/** Where the ball's centre is along a side. */
export const along = (side: Side, ball: PongBall): number => isAcross(side) ? ball.y : ball.x

/** Builds a velocity from its components away from a side and along it. */
export const velocityFrom = (side: Side, away: number, alongIt: number): Pick<PongBall, "vx" | "vy"> => {
  const speed = isLast(side) ? -away : away
  return isAcross(side) ? { vx: speed, vy: alongIt } : { vx: alongIt, vy: speed }
}

/** Places the ball at distance `depth` from a side, leaving its other coordinate unchanged. */
export const atDepth = (side: Side, board: Board, ball: PongBall, depth: number): PongBall => {
  const at = mirrored(side, board, depth)
  return isAcross(side) ? { ...ball, x: at } : { ...ball, y: at }
}

/** Indexes the paddles by side. Code that runs in every tick passes their seats, because listing them is slow. */
export const guardsOf = (
  paddles: { readonly [seat: string]: { readonly side: Side; readonly at: number } },
  seats: ReadonlyArray<SeatId> = Object.keys(paddles).map((seat) => Number(seat) as SeatId)
): Guards => {
  const guards: { [side in Side]: Guard | null } = { left: null, right: null, top: null, bottom: null }
  for (const seat of seats) {
    const { at, side } = paddles[seat]
    guards[side] = { seat, at }
  }
  return guards
}

/** The width of the lane that a neighbour's paddle takes up. */
const laneOf = (neighbour: Guard | null): number =>
  neighbour === null ? 0 : pongRules.paddleInset + pongRules.paddleThickness

const leastOf = (side: Side, { left, top }: Guards): number => laneOf(isAcross(side) ? top : left) + paddleHalf

const mostOf = (side: Side, { height, width }: Board, { bottom, right }: Guards): number =>
  (isAcross(side) ? height - laneOf(bottom) : width - laneOf(right)) - paddleHalf

/**
 * The range of a paddle's middle along its side. Next to a wall it extends to the wall. Next to another paddle it stops
 * short of that paddle's lane, so the two never overlap; a ball that enters the corner has already passed the
 * neighbour.
 */
export const rangeOf = (side: Side, board: Board, guards: Guards): readonly [least: number, most: number] => [
  leastOf(side, guards),
  mostOf(side, board, guards)
]

/** Clamps a position to the paddle's range. */
export const within = (side: Side, board: Board, guards: Guards, at: number): number =>
  Math.max(leastOf(side, guards), Math.min(mostOf(side, board, guards), at))
