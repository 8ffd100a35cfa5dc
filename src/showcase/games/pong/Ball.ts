/**
 * Pong's ball physics. Collision detection is continuous: the ball moves from one contact with a paddle or edge to the
 * next, each at its exact time within the tick, so it never tunnels at any speed.
 */
import * as Random from "../../../core/data/Random.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import {
  along,
  approachTo,
  atDepth,
  awayShareMin,
  ballHalf,
  type Board,
  depthTo,
  faceDepth,
  type Guards,
  isAcross,
  type PongBall,
  pongRules,
  reach,
  type Side,
  sides,
  velocityFrom
} from "./Board.ts"

/** The speed after each number of hits, computed by multiplication because `Math.pow` is not deterministic. */
const speeds: ReadonlyArray<number> = (() => {
  const table: Array<number> = []
  for (let speed: number = pongRules.serveSpeed; speed < pongRules.speedMax; speed *= pongRules.speedGrowth) {
    table.push(speed)
  }
  return [...table, pongRules.speedMax]
})()

/** The ball's speed in pixels per tick after `hits` hits since the serve. */
export const speedAfter = (hits: number): number => speeds[Math.min(hits, speeds.length - 1)]

// --- serving ---------------------------------------------------------------------------------------------------------

/**
 * The possible slopes of a serve, relative to the direction of the target side. None is flat, so every serve misses a
 * paddle that rests in the middle. On the square board all of them reach the target side without a bounce.
 */
const serveSlopes: ReadonlyArray<number> = [-0.6, -0.5, -0.4, -0.3, -0.2, 0.2, 0.3, 0.4, 0.5, 0.6]

/** A stationary ball in the centre. */
export const restingBall = ({ height, width }: Board): PongBall => ({ x: width / 2, y: height / 2, vx: 0, vy: 0 })

/** A ball in the centre, aimed at a uniformly chosen guarded side. */
export const serve = (
  random: Random.Random,
  board: Board,
  guards: Guards
): readonly [ball: PongBall, next: Random.Random] => {
  const guarded = sides.filter((side) => guards[side] !== null)
  const [which, afterSide] = Random.nextInt(random, guarded.length)
  const [angle, next] = Random.nextInt(afterSide, serveSlopes.length)
  const slope = serveSlopes[angle]
  const towards = pongRules.serveSpeed / Math.sqrt(1 + slope * slope)
  return [{ ...restingBall(board), ...velocityFrom(guarded[which], -towards, towards * slope) }, next]
}

// --- flying ----------------------------------------------------------------------------------------------------------

/** The ball's next contact: with the line of a paddle's face (wherever the paddle is) or with the board's edge. */
interface Contact {
  readonly side: Side
  readonly depth: number
  /** The time until the contact, in ticks. */
  readonly after: number
}

/** The tolerance, in pixels, for rounding errors that put the ball just behind a face that it has not reached. */
const rounding = 1e-9

/**
 * Finds the next contact. A guarded side's face counts only if the ball approaches it from the front and has not
 * already `missed` the paddle there in this tick. Simultaneous contacts are resolved in the order of `sides`.
 */
const nextContact = (ball: PongBall, board: Board, guards: Guards, missed: ReadonlyArray<Side>): Contact | null => {
  let next: Contact | null = null
  for (const side of sides) {
    const approach = approachTo(side, ball)
    if (!(approach > 0)) continue
    const off = depthTo(side, board, ball)
    const depth = guards[side] !== null && !missed.includes(side) && off >= faceDepth - rounding ? faceDepth : ballHalf
    const after = Math.max(0, off - depth) / approach
    if (next === null || after < next.after) next = { side, depth, after }
  }
  return next
}

const moved = (ball: PongBall, ticks: number): PongBall => ({
  x: ball.x + ball.vx * ticks,
  y: ball.y + ball.vy * ticks,
  vx: ball.vx,
  vy: ball.vy
})

const reflected = (side: Side, ball: PongBall): PongBall =>
  isAcross(side) ? { ...ball, vx: -ball.vx } : { ...ball, vy: -ball.vy }

/** Bounces the ball off a paddle: straight from its middle, and most steeply from its ends. */
export const struck = (side: Side, ball: PongBall, at: number, speed: number): PongBall => {
  const slope = pongRules.slopeMax * ((along(side, ball) - at) / reach)
  const away = speed / Math.sqrt(1 + slope * slope)
  return { x: ball.x, y: ball.y, ...velocityFrom(side, away, away * slope) }
}

/** The result of one tick of flight. */
export interface Flight {
  readonly ball: PongBall
  /** The seats whose paddles hit the ball, in order. */
  readonly hits: ReadonlyArray<SeatId>
  /** The guarded side at whose edge the ball stopped, or null if it is still in play. */
  readonly goal: Side | null
  /** Where the ball passed a paddle, unless another paddle then hit it. */
  readonly miss: { readonly side: Side; readonly ball: PongBall } | null
}

/** More contacts than fit in a tick at top speed, which is at most a paddle and a wall in each of two corners. */
const contactsMax = 8

/** Moves the ball by one tick, using the paddles' positions at the end of the tick. */
export const fly = (start: PongBall, board: Board, guards: Guards, hitsBefore: number): Flight => {
  let ball = start
  let left = 1
  let miss: Flight["miss"] = null
  const missed: Array<Side> = []
  const hits: Array<SeatId> = []
  for (let contacts = 0; contacts < contactsMax; contacts++) {
    const contact = nextContact(ball, board, guards, missed)
    if (contact === null || contact.after > left) return { ball: moved(ball, left), hits, goal: null, miss }
    const { depth, side } = contact
    left -= contact.after
    ball = atDepth(side, board, moved(ball, contact.after), depth)
    const guard = guards[side]
    if (guard === null) ball = reflected(side, ball)
    else if (depth === ballHalf) return { ball, hits, goal: side, miss }
    else if (Math.abs(along(side, ball) - guard.at) > reach) {
      missed.push(side)
      miss ??= { side, ball }
    } else {
      miss = null
      hits.push(guard.seat)
      ball = struck(side, ball, guard.at, speedAfter(hitsBefore + hits.length))
    }
  }
  return { ball, hits, goal: null, miss }
}

/**
 * Predicts where along `side`, and in how many ticks, a paddle can hit the ball. Returns null if the ball reaches
 * another guarded side first or has already passed this one.
 */
export const arrivalAt = (
  side: Side,
  start: PongBall,
  board: Board,
  guards: Guards
): { readonly at: number; readonly ticks: number } | null => {
  let ball = start
  let ticks = 0
  for (let contacts = 0; contacts < contactsMax; contacts++) {
    const contact = nextContact(ball, board, guards, [])
    if (contact === null) return null
    ticks += contact.after
    ball = atDepth(contact.side, board, moved(ball, contact.after), contact.depth)
    if (guards[contact.side] !== null) {
      return contact.side === side && contact.depth === faceDepth ? { at: along(side, ball), ticks } : null
    }
    ball = reflected(contact.side, ball)
  }
  return null
}

/**
 * Makes sure that the ball reaches a guarded side in bounded time. After a player leaves, it could bounce between two
 * walls almost for ever. In that case it is turned as little as necessary, at the same speed.
 */
export const turnedToGuards = (ball: PongBall, guards: Guards): PongBall => {
  const across = guards.left !== null || guards.right !== null
  const down = guards.top !== null || guards.bottom !== null
  if (across === down) return ball
  const [towards, beside] = across ? [ball.vx, ball.vy] : [ball.vy, ball.vx]
  const speed = Math.sqrt(towards * towards + beside * beside)
  const least = speed * awayShareMin
  if (Math.abs(towards) >= least) return ball
  const turned = towards < 0 ? -least : least
  const rest = Math.sqrt(speed * speed - least * least) * (beside < 0 ? -1 : 1)
  return across ? { ...ball, vx: turned, vy: rest } : { ...ball, vx: rest, vy: turned }
}
