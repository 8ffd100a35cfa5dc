/** Draws a fighter. The pose follows from the state alone, so it is right again at once after a rollback. */
import { attackOf, rules } from "../fighter.ts"
import type { Fighter } from "../schemas.ts"

/** The x and y of the head, neck, hip, front hand, back hand, front foot and back foot. The figure faces right. */
type Shape = ReadonlyArray<number>

const shapes = {
  stand: [8, 120, 4, 98, -2, 54, 40, 98, 24, 86, 22, 5, -24, 5],
  jump: [8, 120, 4, 98, -2, 56, 36, 112, -28, 96, 20, 28, -18, 18],
  block: [-4, 108, -5, 88, -10, 46, 22, 116, 25, 98, 22, 5, -30, 5],
  stunned: [-26, 114, -17, 94, 0, 54, 20, 74, -40, 66, 24, 5, -16, 5],
  down: [-74, 17, -52, 13, -8, 11, 0, 12, -104, 8, 44, 6, 34, 6],
  victory: [3, 126, 1, 103, 0, 58, 26, 154, -18, 66, 18, 5, -18, 5],
  quickStart: [4, 119, 1, 97, -3, 54, 20, 96, 22, 86, 22, 5, -24, 5],
  quick: [24, 116, 18, 96, 4, 52, 78, 100, 26, 84, 28, 5, -28, 5],
  heavyStart: [-22, 112, -16, 92, -8, 52, 14, 102, -44, 88, 8, 42, -16, 5],
  heavy: [-4, 120, 8, 100, 36, 64, 36, 112, -28, 82, 104, 88, 16, 5]
} satisfies Record<string, Shape>

const mix = (from: Shape, to: Shape, share: number) =>
  from.map((value, index) => value + (to[index] - value) * Math.max(0, Math.min(1, share)))

const shapeOf = (fighter: Fighter, tick: number, hasWon: boolean): Shape => {
  const { age, pose, stun, vx, x, y } = fighter
  const rest = mix(shapes.stand, shapes.jump, y / 40)
  const attack = attackOf(fighter)
  if (attack !== null) {
    const [start, full] = pose === "quick" ? [shapes.quickStart, shapes.quick] : [shapes.heavyStart, shapes.heavy]
    if (age < attack.startUp) return mix(rest, start, 2 * (age + 1) / attack.startUp)
    return mix(full, rest, (age - attack.startUp - attack.active) / attack.recovery)
  }
  if (pose === "down") return mix(shapes.stunned, shapes.down, age / 20)
  if (pose === "stunned") return mix(rest, shapes.stunned, y > 0 ? 1 : stun / 6)
  if (pose === "block") return shapes.block
  if (y > 0) return rest
  if (hasWon) return shapes.victory
  const shape = [...rest]
  for (const index of [1, 3, 5, 7, 9]) shape[index] += 2 * Math.sin(tick / 9)
  if (vx === 0) return shape
  for (const [index, phase] of [[10, 0], [12, Math.PI]]) {
    const stride = x * fighter.facing / 14 + phase
    shape[index] = 24 * Math.sin(stride)
    shape[index + 1] += 12 * Math.max(0, Math.cos(stride))
  }
  return shape
}

/** Draws around the feet, with y pointing up. */
export const drawFigure = (
  pen: CanvasRenderingContext2D,
  fighter: Fighter,
  { color, hasWon, ink, tick }: { color: string; hasWon: boolean; ink: string; tick: number }
) => {
  const shape = shapeOf(fighter, tick, hasWon)
  const [head, neck, hip, hand, backHand, foot, backFoot] = [0, 2, 4, 6, 8, 10, 12].map((n) => shape.slice(n, n + 2))
  const skin = fighter.pose === "stunned" && fighter.age < 3 ? "#fff" : color
  const line = (stroke: string, width: number, ...points: Array<Shape>) => {
    Object.assign(pen, { strokeStyle: stroke, lineWidth: width })
    pen.beginPath()
    for (const [x, y] of points) pen.lineTo(x, y)
    pen.stroke()
  }
  const dot = (fill: string, radius: number, [x, y]: Shape) => line(fill, 2 * radius, [x, y], [x + 0.1, y])
  /** The knee or elbow bends as far as the limb's length requires. */
  const limb = (from: Shape, to: Shape, length: number, bend: number, isBehind: boolean) => {
    const [dx, dy] = [to[0] - from[0], to[1] - from[1]]
    const out = bend * Math.sqrt(Math.max(0, length ** 2 / (dx * dx + dy * dy + 1) - 1)) / 2
    const points = [from, [from[0] + dx / 2 - dy * out, from[1] + dy / 2 + dx * out], to]
    line(skin, 13, ...points)
    if (isBehind) line("#0004", 13, ...points)
    dot(ink, bend < 0 ? 9 : 7.5, to)
  }

  limb(neck, backHand, 54, -1, true)
  limb(hip, backFoot, 58, 1, true)
  limb(hip, foot, 58, 1, false)
  line(skin, 24, mix(neck, hip, 0.15), hip)
  line(ink, 5, [hip[0] - 11, hip[1] + 6], [hip[0] + 12, hip[1] + 6])
  dot(skin, 16, head)
  const [x, y] = head
  line(
    ink,
    5,
    [x + 14, y + 7],
    [x - 15, y + 6],
    [x - 26, y + 3 * Math.sin(tick / 6)],
    [x - 36, y + 5 * Math.sin(tick / 6 - 1)]
  )
  dot("#fff", 3, [x + 8, y - 1])
  limb(neck, hand, 54, -1, false)
  if (fighter.pose !== "block") return
  const isParrying = fighter.age < rules.parryTicks
  Object.assign(pen, {
    strokeStyle: isParrying ? "#22c9a0" : "#38b6ff",
    lineWidth: 2 + 7 * fighter.guard / rules.guard
  })
  pen.beginPath()
  pen.arc(-30, 70, 80, -0.7, 0.85)
  pen.stroke()
}
