/** The rules know a shoal only as a circle. Its single fish are an animation, which costs no traffic. */
import { canCatch, distance, radiusOf } from "../physics.ts"
import { type Shoal, turn } from "../schemas.ts"
import { easing } from "./camera.ts"

export interface Fish {
  x: number
  y: number
  angle: number
}

export interface School {
  readonly fish: Array<Fish>
  radius: number
  opacity: number
}

const drawnMax = 140
const goldenAngle = 2.39996

/** Moves each fish towards its place in a slowly turning spiral. The first one leads, in the middle. */
export const animate = (
  before: School | undefined,
  shoal: Shoal,
  others: ReadonlyArray<Shoal>,
  nowMs: number,
  passedMs: number
): School => {
  const school = before ?? { fish: [], radius: radiusOf(shoal), opacity: 0 }
  school.radius += (radiusOf(shoal) - school.radius) * easing(passedMs, 100)
  school.opacity += (1 - school.opacity) * easing(passedMs, 80)
  const count = Math.min(shoal.fish, drawnMax)
  school.fish.splice(count)
  // New fish swim over from the shoal that has lost them.
  const prey = others.find((other) => canCatch(shoal, other) && distance(shoal, other) < 2 * school.radius)

  for (let index = 0; index < count; index++) {
    const around = index * goldenAngle + nowMs / 2500 + Math.sin(nowMs / 700 + index) / 10
    const out = index === 0 ? 0 : (school.radius - 8) * Math.sqrt((index + 2) / (count + 2))
    const place = { x: shoal.x + out * Math.cos(around), y: shoal.y + out * Math.sin(around) }
    const facing = shoal.heading === null ? around + Math.PI / 2 : 2 * Math.PI * shoal.heading / turn
    const fish = school.fish[index] ??= { x: (prey ?? place).x, y: (prey ?? place).y, angle: facing }
    const share = index === 0 ? 1 : easing(passedMs, 15 + index % 5 * 7)
    fish.x += (place.x - fish.x) * share
    fish.y += (place.y - fish.y) * share
    const bend = facing + Math.sin(nowMs / 300 + index) / 6 - fish.angle
    fish.angle += Math.atan2(Math.sin(bend), Math.cos(bend)) * easing(passedMs, 30 + index % 7 * 15)
  }
  return school
}

/** Adds the outline of a fish to the pen's path. `wag` moves its tail. */
export const traceFish = (pen: CanvasPath, { angle, x, y }: Fish, size: number, wag: number) => {
  const [cos, sin] = [size * Math.cos(angle), size * Math.sin(angle)]
  const at = (ahead: number, aside: number) => [x + ahead * cos - aside * sin, y + ahead * sin + aside * cos] as const
  pen.moveTo(...at(1, 0))
  pen.quadraticCurveTo(...at(0.45, 0.75), ...at(-0.6, 0.07 + wag / 3))
  pen.lineTo(...at(-1.1, 0.38 + wag))
  pen.lineTo(...at(-0.95, wag))
  pen.lineTo(...at(-1.1, wag - 0.38))
  pen.lineTo(...at(-0.6, wag / 3 - 0.07))
  pen.quadraticCurveTo(...at(0.45, -0.75), ...at(1, 0))
}
