/**
 * A deterministic test course for smoothing methods. It moves an object, delivers updates with latency, jitter and
 * loss, and measures how far the drawn position is from the true one.
 */
import { source } from "../../data/Random.ts"
import { type Method, RemoteObject } from "./RemoteObject.ts"
import type { Point } from "./Smoothing.ts"

/**
 * `ball` bounces between four walls at a constant speed. `walker` turns at random. `circle` turns at a constant rate.
 */
export const motions = ["ball", "walker", "circle"] as const
export type Motion = (typeof motions)[number]

export interface CourseSettings {
  readonly motion: Motion
  readonly method: Method
  readonly seconds: number
  readonly seed: number
  readonly updatesPerSecond: number
  /** The minimum latency of an update. A uniformly random delay of up to `jitterMs` is added. */
  readonly lagMs: number
  readonly jitterMs: number
  /** The fraction of updates that are lost. */
  readonly loss: number
  /** The initial period that is left out of the results. */
  readonly warmUpSeconds: number
}

export interface CourseFigures {
  /** The mean distance from the true position over all frames, in pixels. */
  readonly meanError: number
  readonly maxError: number
  /** The most by which the drawn movement in one frame exceeded the object's real speed, in pixels. */
  readonly maxJump: number
}

export const frameMs = 1000 / 60
/** The area in which the object moves, in pixels. `speed` is in pixels per second. */
export const field = { width: 800, height: 400 }
export const speed = 300

interface Moving {
  x: number
  y: number
  vx: number
  vy: number
}

/** Creates a moving object. Each call of `step` advances it by one millisecond. */
export const move = (motion: Motion, random: () => number): { readonly object: Moving; readonly step: () => void } => {
  const turn = (angle: number): void => {
    object.vx = speed * Math.cos(angle)
    object.vy = speed * Math.sin(angle)
  }
  const object: Moving = {
    x: field.width * (0.2 + 0.6 * random()),
    y: field.height * (0.2 + 0.6 * random()),
    vx: 0,
    vy: 0
  }
  let angle = 0.3 + random()
  let turnsInMs = 0
  turn(angle)
  const bounce = (at: "x" | "y", by: "vx" | "vy", size: number): void => {
    if (object[at] < 0) {
      object[at] = -object[at]
      object[by] = Math.abs(object[by])
    }
    if (object[at] > size) {
      object[at] = 2 * size - object[at]
      object[by] = -Math.abs(object[by])
    }
  }
  return {
    object,
    step: () => {
      if (motion === "circle") {
        angle += 0.002
        turn(angle)
      } else if (motion === "walker" && --turnsInMs < 0) {
        turnsInMs = 400 + 1_600 * random()
        turn(2 * Math.PI * random())
      }
      object.x += object.vx / 1000
      object.y += object.vy / 1000
      if (motion === "circle") return
      bounce("x", "vx", field.width)
      bounce("y", "vy", field.height)
    }
  }
}

const distance = (a: Point, b: Point): number => Math.sqrt((a[0]! - b[0]!) ** 2 + (a[1]! - b[1]!) ** 2)

export const run = (settings: CourseSettings): CourseFigures => {
  const random = source(settings.seed)
  const { object, step } = move(settings.motion, source(settings.seed + 1))
  const remote = new RemoteObject({ method: settings.method })
  remote.lagMs = settings.lagMs
  const everyMs = 1000 / settings.updatesPerSecond
  const underWay: Array<
    { readonly atMs: number; readonly stampMs: number; readonly point: Point; readonly velocity: Point }
  > = []
  let sum = 0
  let frames = 0
  let maxError = 0
  let maxJump = 0
  let nextUpdateMs = 0
  let nextFrameMs = 0
  let shown: Point | null = null
  for (let ms = 0; ms < settings.seconds * 1000; ms++) {
    step()
    if (ms >= nextUpdateMs) {
      nextUpdateMs += everyMs
      const late = settings.jitterMs * random()
      if (random() >= settings.loss) {
        underWay.push({
          atMs: ms + settings.lagMs + late,
          stampMs: ms,
          point: [object.x, object.y],
          velocity: [object.vx, object.vy]
        })
      }
    }
    if (ms < nextFrameMs) continue
    nextFrameMs += frameMs
    underWay.sort((a, b) => a.atMs - b.atMs)
    while (underWay.length > 0 && underWay[0]!.atMs <= ms) remote.push(underWay.shift()!, ms)
    const point = remote.sample(ms)
    const last = shown
    shown = point
    if (point === null || last === null || ms < settings.warmUpSeconds * 1000) continue
    const error = distance(point, [object.x, object.y])
    sum += error
    frames++
    maxError = Math.max(maxError, error)
    // In whole milliseconds, frames are 16 or 17 apart.
    maxJump = Math.max(maxJump, distance(point, last) - (speed * Math.ceil(frameMs)) / 1000)
  }
  return { meanError: sum / frames, maxError, maxJump }
}
