/** Follows the player's shoal, and zooms out as it grows. */
import { distance, rules } from "../physics.ts"
import type { Point } from "../schemas.ts"

/** The share of a gap that closes in one frame, at any frame rate. */
export const easing = (passedMs: number, halfLifeMs: number) => 1 - 0.5 ** (passedMs / halfLifeMs)

/** The camera is ahead of the host by the round trip, so it shows less than the player is sent. */
const margin = 70

export class Camera {
  x = 0
  y = 0
  private sight = rules.sight

  follow(target: Point, sight: number, passedMs: number) {
    const share = distance(this, target) > sight / 2 ? 1 : easing(passedMs, 60)
    this.x += (target.x - this.x) * share
    this.y += (target.y - this.y) * share
    this.sight += (sight - this.sight) * easing(passedMs, 400)
  }

  /** Pixels per world unit. The corners of any screen stay within sight, so a larger window shows no more. */
  get zoom() {
    return Math.hypot(innerWidth, innerHeight) / 2 / (this.sight - margin)
  }

  shows({ x, y }: Point, radius: number) {
    const { zoom } = this
    return Math.abs(x - this.x) - radius < innerWidth / 2 / zoom &&
      Math.abs(y - this.y) - radius < innerHeight / 2 / zoom
  }
}
