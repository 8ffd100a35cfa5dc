/** What happens in the sea. Shoals change in place. Plankton and jellyfish are replaced, because `step` uses `withoutDraft`. */
import { type Context, type Dice, Spatial } from "hostless/games"
import { decide } from "./bot.ts"
import {
  along,
  canCatch,
  distance,
  isAlive,
  isDashing,
  isStingable,
  isWild,
  radiusOf,
  rules,
  seenBy,
  swim
} from "./physics.ts"
import { type Jelly, type Plankton, type Point, type Sea, type Shoal, turn, type World } from "./schemas.ts"

const anywhere = (random: Dice): Point => ({ x: random.int(0, rules.size), y: random.int(0, rules.size) })
const anyAngle = (random: Dice) => random.int(0, turn - 1)

export const newPlankton = (world: World, random: Dice): Plankton => {
  return { id: --world.lastId, ...anywhere(random), worth: random.die(40) === 1 ? 5 : 1 }
}
export const newJelly = (world: World, random: Dice): Jelly => {
  return { id: --world.lastId, ...anywhere(random), heading: anyAngle(random) }
}

/** Starts at the best of a few random places: the one farthest from the shore and from other shoals. */
export const newShoal = (world: World, random: Dice, id: number, fish = rules.firstFish): Shoal => {
  const spaceAt = ({ x, y }: Point) =>
    Math.min(x, y, rules.size - x, rules.size - y, ...world.shoals.map((other) => distance({ x, y }, other)))
  const place = Array.from({ length: 6 }, () => anywhere(random)).reduce((a, b) => spaceAt(b) > spaceAt(a) ? b : a)
  const { shieldTicks } = rules
  return { id, ...place, heading: null, dash: false, fish, best: fish, catches: 0, shieldTicks, caughtBy: null }
}

export const shoalOf = ({ shoals }: Sea, seat: number) => shoals.find(({ id }) => id === seat)!

const grow = (shoal: Shoal, by: number) => {
  shoal.fish += by
  shoal.best = Math.max(shoal.best, shoal.fish)
}

/** Wild shoals stop growing at different sizes, so every player finds both prey and danger. */
const wildSizes = [6, 12, 20, 35, 60, 110, 250]
const isHungry = (shoal: Shoal) => !isWild(shoal) || shoal.fish < wildSizes[-shoal.id % wildSizes.length]

/** True once in `everyTicks`. The id spreads the work over those ticks. */
const isDue = (tick: number, { id }: Shoal | Jelly, everyTicks: number) => (tick + id) % everyTicks === 0

const move = (world: World, { random, tick }: Context) => {
  for (const shoal of world.shoals) {
    if (isWild(shoal) && isDue(tick, shoal, 9)) Object.assign(shoal, decide(shoal, seenBy(shoal, world)))
    if (shoal.shieldTicks > 0) shoal.shieldTicks--
  }
  world.shoals = world.shoals.map(swim)
  world.jellies = world.jellies.map((jelly) => {
    const heading = isDue(tick, jelly, 200) ? anyAngle(random) : jelly.heading
    return { ...jelly, ...along(jelly, heading, 1), heading }
  })
}

/** Shoals grow by plankton. They shrink by dashing, by stings and, once they are large, by themselves. */
const feed = (world: World, { random, tick }: Context) => {
  /** The amount of plankton never changes: each new one replaces an old one. */
  const replaced = new Map<Plankton, Plankton>()
  const spill = (shoal: Shoal, angle: number) => {
    const place = along(shoal, angle % turn, radiusOf(shoal) + random.int(30, 70))
    replaced.set(random.pick(world.plankton), { id: --world.lastId, ...place, worth: 1 })
    shoal.fish -= Math.ceil(shoal.fish / 100)
  }
  for (const shoal of world.shoals.filter(isAlive)) {
    for (const one of Spatial.near(world.plankton, shoal, radiusOf(shoal))) {
      if (replaced.has(one)) continue
      replaced.set(one, newPlankton(world, random))
      if (isHungry(shoal)) grow(shoal, one.worth)
    }
    if (isDashing(shoal) && isDue(tick, shoal, 4)) spill(shoal, shoal.heading! + turn / 2)
    const reach = radiusOf(shoal) + rules.jellyRadius / 2
    if (isStingable(shoal) && Spatial.near(world.jellies, shoal, reach).length > 0) spill(shoal, anyAngle(random))
    if (isDue(tick, shoal, 20)) shoal.fish -= Math.floor(shoal.fish / (isWild(shoal) ? 50 : 200))
  }
  if (replaced.size > 0) world.plankton = world.plankton.map((one) => replaced.get(one) ?? one)
}

/** Where two shoals overlap, fish change to the larger one. That takes a moment, so the smaller one can still escape. */
const hunt = (world: World) => {
  for (const hunter of world.shoals) {
    for (const prey of Spatial.near(world.shoals, hunter, 2 * radiusOf(hunter))) {
      if (!canCatch(hunter, prey) || distance(hunter, prey) > radiusOf(hunter) + radiusOf(prey) / 2) continue
      const taken = Math.min(prey.fish, 1 + Math.ceil(prey.fish / 8))
      grow(hunter, taken)
      prey.fish -= taken
      if (isAlive(prey)) continue
      hunter.catches++
      prey.caughtBy = hunter.id
    }
  }
  world.shoals = world.shoals.filter((shoal) => isAlive(shoal) || !isWild(shoal))
}

export const rank = (world: World) => {
  world.ranking = world.shoals.filter(isAlive).map(({ fish, id }) => ({ id, fish })).sort((a, b) => b.fish - a.fish)
}

export const advance = (world: World, ctx: Context) => {
  move(world, ctx)
  feed(world, ctx)
  if (ctx.tick % 2 === 0) hunt(world)
  // Every player is sent each change of the leaderboard, so it changes only twice a second.
  if (ctx.tick % 10 !== 0) return
  while (world.shoals.length < rules.crowd) {
    world.shoals = [...world.shoals, newShoal(world, ctx.random, --world.lastId, ctx.random.int(4, 13))]
  }
  rank(world)
}
