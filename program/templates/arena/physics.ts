/** How things move. The rules, the bot and the page all use these functions, so they agree on every position. */
import { Maths } from "hostless/games"
import { type Input, type Launch, type Point, type Ship, turn, type View } from "./schemas.ts"

/** Distances are in world units, and speeds are per tick. */
export const rules = {
  size: 2400,
  gems: 260,
  rocks: 40,
  gemsToWin: 100,
  gemsInRock: 8,
  reach: 14,
  rockRadius: 36,
  rockHealth: 3,
  health: 4,
  thrust: 1.1,
  glide: 0.88,
  shotSpeed: 22,
  shotTicks: 24,
  reloadTicks: 7,
  respawnTicks: 60,
  shieldTicks: 75,
  bannerMs: 4000
}

/** `Maths` gives the same bits in every JavaScript engine. `Math.sin` and `Math.cos` do not. */
const directions = Array.from({ length: turn }, (_, angle) => {
  const radians = 2 * Math.PI * angle / turn
  return { x: Maths.cos(radians), y: Maths.sin(radians) }
})
export const angleOf = (x: number, y: number) => (Math.round(Maths.atan2(y, x) / (2 * Math.PI) * turn) + turn) % turn

/** Rounds to sixteenths, which take far fewer bits to send than arbitrary fractions. */
export const snap = (value: number) => Math.trunc(value * 16) / 16

export const touches = (a: Point, b: Point, distance: number) =>
  (a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y) < distance * distance
export const radiusOf = (ship: Ship) => 18 + ship.gems / 5
export const isFlying = (ship: Ship) => ship.health > 0
export const isShielded = (ship: Ship, tick: number) => tick < ship.spawnAt + rules.shieldTicks

const along = ({ angle, x, y }: Launch, distance: number): Point => ({
  x: x + directions[angle].x * distance,
  y: y + directions[angle].y * distance
})
const reflect = (value: number) => rules.size - Math.abs(Math.abs(value) % (2 * rules.size) - rules.size)

/** The position of a gem or rock. It bursts from its launch point, slows to a drift and bounces off the walls. */
export const driftAt = (launch: Launch, tick: number): Point => {
  const age = Math.max(0, tick - launch.tick)
  const { x, y } = along(launch, 0.6 * age + (50 + launch.angle % 8 * 14) * age / (age + 8))
  return { x: reflect(x), y: reflect(y) }
}

export const shotAt = (shot: Launch, tick: number) => along(shot, rules.shotSpeed * (tick - shot.tick + 1))

const inside = (value: number) => Math.max(0, Math.min(rules.size, value))

const fly = (ship: Ship) => {
  const push = ship.heading === null ? { x: 0, y: 0 } : directions[ship.heading]
  ship.vx = snap(ship.vx * rules.glide + push.x * rules.thrust)
  ship.vy = snap(ship.vy * rules.glide + push.y * rules.thrust)
  ship.x = inside(ship.x + ship.vx)
  ship.y = inside(ship.y + ship.vy)
}

/** The predictable part of a tick: ships steer, fly and fire, and old shots expire. The result has copies of all ships. */
export const advance = (view: View, inputs: ReadonlyArray<{ seat: number; input: Input }> = []) => {
  const tick = view.tick + 1
  const shots = view.shots.filter((shot) => tick < shot.tick + rules.shotTicks)
  const ships: Record<string, Ship> = {}
  for (const seat in view.ships) ships[seat] = { ...view.ships[seat] }
  for (const { input, seat } of inputs) if (seat in ships) Object.assign(ships[seat], input)
  for (const [seat, ship] of Object.entries(ships)) {
    if (!isFlying(ship)) continue
    fly(ship)
    if (!ship.fire || tick < ship.firedAt + rules.reloadTicks) continue
    shots.push({ x: ship.x, y: ship.y, angle: ship.aim, tick, seat: Number(seat), hitAt: null })
    ship.firedAt = tick
  }
  return { ...view, tick, ships, shots }
}
