/** How things move, and how far they see. The rules, the bots and the page all use these functions. */
import { Maths, Spatial } from "hostless/games"
import { type Point, type Sea, type Shoal, turn } from "./schemas.ts"

/** Distances are in world units, and speeds are per tick. */
export const rules = {
  size: 5600,
  plankton: 2000,
  jellies: 50,
  /** Wild shoals appear while there are fewer shoals than this. */
  crowd: 60,
  firstFish: 10,
  shieldTicks: 100,
  speed: 11,
  dashFactor: 1.8,
  dashAboveFish: 5,
  stungAboveFish: 60,
  jellyRadius: 44,
  sight: 640
}

/** `Maths` gives the same bits in every JavaScript engine. `Math.sin` and `Math.cos` do not. */
const directions = Array.from({ length: turn }, (_, angle) => {
  const radians = 2 * Math.PI * angle / turn
  return { x: Maths.cos(radians), y: Maths.sin(radians) }
})
export const angleOf = (x: number, y: number) => (Math.round(Maths.atan2(y, x) / (2 * Math.PI) * turn) + turn) % turn
export const distance = (a: Point, b: Point) => Math.sqrt((a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y))

/** Keeps a coordinate in the sea, and rounds it to quarters, which take far fewer bits to send than other fractions. */
const snap = (value: number) => Math.round(4 * Math.max(0, Math.min(rules.size, value))) / 4
export const along = ({ x, y }: Point, angle: number, length: number): Point => ({
  x: snap(x + directions[angle].x * length),
  y: snap(y + directions[angle].y * length)
})

export const isAlive = ({ fish }: Shoal) => fish > 0
export const isWild = ({ id }: Shoal) => id < 0
export const isDashing = ({ dash, fish, heading }: Shoal) => dash && heading !== null && fish > rules.dashAboveFish
export const isStingable = ({ fish }: Shoal) => fish > rules.stungAboveFish
export const radiusOf = ({ fish }: Shoal) => 18 + 6 * Math.sqrt(fish)
export const sightOf = (shoal: Shoal) => rules.sight + 2 * radiusOf(shoal)
export const canCatch = (hunter: Shoal, prey: Shoal) =>
  isAlive(prey) && hunter.fish > 1.15 * prey.fish && hunter.shieldTicks + prey.shieldTicks === 0

/** Larger shoals are slower. */
export const swim = (shoal: Shoal): Shoal => {
  if (shoal.heading === null || !isAlive(shoal)) return shoal
  const speed = rules.speed / (1 + radiusOf(shoal) / 300) * (isDashing(shoal) ? rules.dashFactor : 1)
  return { ...shoal, ...along(shoal, shoal.heading, speed) }
}

/** `Spatial.near` indexes each list once, and returns the state's own objects. Copies would be encoded for each player. */
export const seenBy = (me: Shoal, { jellies, plankton, shoals }: Sea): Sea => ({
  shoals: Spatial.near(shoals, me, sightOf(me)).filter((other) => other.id !== me.id && isAlive(other)),
  plankton: Spatial.near(plankton, me, sightOf(me)),
  jellies: Spatial.near(jellies, me, sightOf(me))
})
