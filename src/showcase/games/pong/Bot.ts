/**
 * Pong's bot. It reacts to each change in the ball's flight after a delay and estimates where the ball will arrive,
 * with an error that shrinks as the ball approaches. It can keep a rally going but loses to fast, steep shots.
 */
import type { Bot } from "../Bots.ts"
import { arrivalAt } from "./Ball.ts"
import { boardOf, guardsOf, pongRules, rangeOf } from "./Board.ts"
import type { PongInput, PongPaddle, PongView } from "./Schemas.ts"

/** The bot's state between ticks. */
export interface PongBotMemory {
  /** Identifies the flight it last noticed, as `serves/rally`. */
  readonly flight: string
  /** Ticks until it next estimates the ball's path. */
  readonly lookIn: number
  /** Its error factor for this flight: between −1 and 1, or larger in a lapse. */
  readonly error: number
  /** Where it wants the ball to hit the paddle, in pixels from the middle. */
  readonly aim: number
  /** The position along its side that it is moving to. */
  readonly target: number
  /** It stops when the paddle will come to rest within this many pixels of the target. */
  readonly stopWithin: number
  readonly asked: PongPaddle["move"]
  /** Ticks since it sent a move that the view does not show yet, or null if the view shows it. */
  readonly unheardTicks: number | null
  /** Its estimate of its input latency, in ticks. */
  readonly lagTicks: number
}

/** A human reaction time. */
const reactMsMin = 150
const reactMsMax = 320
/** The interval between estimates while the ball is in flight. */
const lookAgainMs = 200

/** Its error in pixels is the sum of a constant, a term for the ball's speed and a term for the ticks until arrival. */
const errorNear = 14
const errorPerSpeed = 2.2
const errorPerTick = 0.5
/** On one in `flightsPerLapse` flights, its error is multiplied by `lapse`. */
const flightsPerLapse = 12
const lapse = 2.5

/** The maximum of `aim`, in pixels. */
const aimMax = 24
/** In pixels. It starts moving only when the target is more than `startBeyond` away. */
const stopWithinMin = 3
const stopWithinMax = 8
const startBeyond = 14

/** It resends a move that the view has not shown after this long, since the input was lost. */
const askAgainMs = 500
/** The upper bound of its latency estimate. */
const lagTicksMax = 12

const ticks = (ms: number): number => Math.round((ms / 1000) * pongRules.tickRate)

const start: PongBotMemory = {
  flight: "",
  lookIn: 0,
  error: 0,
  aim: 0,
  target: -1,
  stopWithin: stopWithinMin,
  asked: 0,
  unheardTicks: null,
  lagTicks: 1
}

const signed = (random: () => number): number => random() * 2 - 1

/** When the flight changes, starts a reaction delay and draws a new error and aim. */
const notice = (view: PongView, memory: PongBotMemory, random: () => number): PongBotMemory => {
  const flight = `${view.serves}/${view.rally}`
  if (flight === memory.flight) return memory
  return {
    ...memory,
    flight,
    lookIn: ticks(reactMsMin) + Math.floor(random() * (ticks(reactMsMax) - ticks(reactMsMin) + 1)),
    error: signed(random) * (random() * flightsPerLapse < 1 ? lapse : 1),
    aim: signed(random) * aimMax,
    stopWithin: stopWithinMin + random() * (stopWithinMax - stopWithinMin)
  }
}

/** The target position: the ball's estimated arrival point, or near the middle if the ball is heading elsewhere. */
const look = (view: PongView, me: PongPaddle, memory: PongBotMemory): number => {
  const board = boardOf(view.seats)
  const guards = guardsOf(view.paddles)
  const [least, most] = rangeOf(me.side, board, guards)
  const arrival = arrivalAt(me.side, view.ball, board, guards)
  if (arrival === null) return (least + most) / 2 + memory.aim
  const { vx, vy } = view.ball
  const speed = Math.sqrt(vx * vx + vy * vy)
  const off = memory.error * (errorNear + errorPerSpeed * speed + errorPerTick * arrival.ticks)
  return Math.max(least, Math.min(most, arrival.at + off - memory.aim))
}

const decide = (view: PongView, me: PongPaddle, memory: PongBotMemory, random: () => number): PongBotMemory => {
  const noticed = notice(view, memory, random)
  if (noticed.lookIn > 1) return { ...noticed, lookIn: noticed.lookIn - 1 }
  return { ...noticed, target: look(view, me, noticed), lookIn: ticks(lookAgainMs) }
}

/**
 * Chooses a direction from where the paddle will be when the input takes effect. A move lasts at least one input
 * latency, so a target closer than half that distance is not worth moving for.
 */
const steer = (me: PongPaddle, { asked, lagTicks, stopWithin, target }: PongBotMemory): PongPaddle["move"] => {
  if (target < 0) return 0
  const offset = target - (me.at + me.move * pongRules.paddleSpeed * (lagTicks - 1))
  const towards = offset < 0 ? -1 : 1
  const distance = Math.abs(offset)
  if (distance <= stopWithin) return 0
  return asked === towards || distance > Math.max(startBeyond, (lagTicks * pongRules.paddleSpeed) / 2) ? towards : 0
}

/** Measures the input latency from when the view shows the last move. */
const listen = (me: PongPaddle, memory: PongBotMemory): PongBotMemory => {
  if (memory.asked !== me.move) return { ...memory, unheardTicks: (memory.unheardTicks ?? 0) + 1 }
  if (memory.unheardTicks === null) return memory
  return { ...memory, lagTicks: Math.min(lagTicksMax, memory.unheardTicks + 1), unheardTicks: null }
}

/** The bot. It sends no new move while one is in flight, so stale views do not make it jitter. */
export const pongBot: Bot<PongInput, PongView, PongBotMemory> = {
  start,
  think: (view, seat, memory, random) => {
    const me = view.paddles[seat]
    if (me === undefined || view.phase === "over") return { input: null, memory: start }
    const decided = decide(view, me, listen(me, memory), random)
    const { asked, unheardTicks } = decided
    const move = unheardTicks === null ? steer(me, decided) : asked
    if (move === asked && (unheardTicks === null || unheardTicks < ticks(askAgainMs))) {
      return { input: null, memory: decided }
    }
    return { input: { move }, memory: { ...decided, asked: move, unheardTicks: 0 } }
  }
}
