/** How things move. The rules, the bot and the page all use these functions, so they agree on every position. */
import { Maths } from "hostless/games"
import { type Launch, type Point, type Ship, turn, type View } from "./schemas.ts"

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
  bannerTicks: 120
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

const fly = (ship: Ship): Ship => {
  const push = ship.heading === null ? { x: 0, y: 0 } : directions[ship.heading]
  const vx = snap(ship.vx * rules.glide + push.x * rules.thrust)
  const vy = snap(ship.vy * rules.glide + push.y * rules.thrust)
  const inside = (value: number) => Math.max(0, Math.min(rules.size, value))
  return { ...ship, vx, vy, x: inside(ship.x + vx), y: inside(ship.y + vy) }
}

/** The predictable part of a tick: ships fly and fire, and old shots expire. */
export const advance = <A extends View>(view: A): A => {
  const tick = view.tick + 1
  const shots = view.shots.filter((shot) => tick < shot.tick + rules.shotTicks)
  const ships = { ...view.ships }
  for (const [seat, before] of Object.entries(ships)) {
    if (!isFlying(before)) continue
    const ship = fly(before)
    const fires = ship.fire && tick >= ship.firedAt + rules.reloadTicks
    if (fires) shots.push({ x: ship.x, y: ship.y, angle: ship.aim, tick, seat: Number(seat), hitAt: null })
    ships[seat] = fires ? { ...ship, firedAt: tick } : ship
  }
  return { ...view, tick, ships, shots }
}
