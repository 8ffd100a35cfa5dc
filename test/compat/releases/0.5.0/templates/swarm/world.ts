/** What happens in the sea. Objects that do not change keep their identity, so hostless can skip them. */
import { Random, Spatial } from "hostless/games"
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
import { type Jelly, type Plankton, type Point, type Shoal, type State, turn } from "./schemas.ts"

type World = { -readonly [Key in keyof State]: State[Key] }

/** Rules must not change the state that they are given, so `change` replaces the fields of a copy. */
export const edit = (state: State, change: (world: World) => void): State => {
  const world = { ...state }
  change(world)
  return world
}

const roll = (world: World, below: number) => {
  const [value, random] = Random.nextInt(world.random, below)
  world.random = random
  return value
}
const anywhere = (world: World): Point => ({ x: roll(world, rules.size), y: roll(world, rules.size) })

export const newPlankton = (world: World): Plankton => ({
  id: --world.lastId,
  ...anywhere(world),
  worth: roll(world, 40) === 0 ? 5 : 1
})
export const newJelly = (world: World): Jelly => ({
  id: --world.lastId,
  ...anywhere(world),
  heading: roll(world, turn)
})

/** Starts at the best of a few random places: the one farthest from the shore and from other shoals. */
export const newShoal = (world: World, id: number, fish = rules.firstFish): Shoal => {
  const spaceAt = ({ x, y }: Point) =>
    Math.min(x, y, rules.size - x, rules.size - y, ...world.shoals.map((other) => distance({ x, y }, other)))
  const place = Array.from({ length: 6 }, () => anywhere(world)).reduce((a, b) => spaceAt(b) > spaceAt(a) ? b : a)
  const { shieldTicks } = rules
  return { id, ...place, heading: null, dash: false, fish, best: fish, catches: 0, shieldTicks, caughtBy: null }
}

const grow = (shoal: Shoal, by: number): Shoal =>
  by === 0 ? shoal : { ...shoal, fish: shoal.fish + by, best: Math.max(shoal.best, shoal.fish + by) }

/** Wild shoals stop growing at different sizes, so every player finds both prey and danger. */
const wildSizes = [6, 12, 20, 35, 60, 110, 250]
const isHungry = (shoal: Shoal) => !isWild(shoal) || shoal.fish < wildSizes[-shoal.id % wildSizes.length]

/** True once in `everyTicks`. The id spreads the work over those ticks. */
const isDue = ({ tick }: World, { id }: Shoal | Jelly, everyTicks: number) => (tick + id) % everyTicks === 0

export const move = (world: World) => {
  world.shoals = world.shoals
    .map((shoal) =>
      isWild(shoal) && isDue(world, shoal, 9) ? { ...shoal, ...decide(shoal, seenBy(shoal, world)) } : shoal
    )
    .map((shoal) => swim(shoal.shieldTicks > 0 ? { ...shoal, shieldTicks: shoal.shieldTicks - 1 } : shoal))
  world.jellies = world.jellies.map((jelly) => ({
    ...jelly,
    ...along(jelly, jelly.heading, 1),
    heading: isDue(world, jelly, 200) ? roll(world, turn) : jelly.heading
  }))
}

/** Shoals grow by plankton. They shrink by dashing, by stings and, once they are large, by themselves. */
export const feed = (world: World) => {
  /** The amount of plankton never changes: each new one replaces an old one. */
  const replaced = new Map<Plankton, Plankton>()
  const spill = (shoal: Shoal, angle: number) =>
    replaced.set(world.plankton[roll(world, world.plankton.length)], {
      id: --world.lastId,
      ...along(shoal, angle % turn, radiusOf(shoal) + 30 + roll(world, 40)),
      worth: 1
    })

  world.shoals = world.shoals.map((shoal) => {
    if (!isAlive(shoal)) return shoal
    let gain = 0
    for (const one of Spatial.near(world.plankton, shoal, radiusOf(shoal))) {
      if (replaced.has(one)) continue
      replaced.set(one, newPlankton(world))
      if (isHungry(shoal)) gain += one.worth
    }
    if (isDashing(shoal) && isDue(world, shoal, 4)) {
      spill(shoal, shoal.heading! + turn / 2)
      gain -= Math.ceil(shoal.fish / 100)
    }
    if (isStingable(shoal) && Spatial.near(world.jellies, shoal, radiusOf(shoal) + rules.jellyRadius / 2).length > 0) {
      spill(shoal, roll(world, turn))
      gain -= Math.ceil(shoal.fish / 100)
    }
    if (isDue(world, shoal, 20)) gain -= Math.floor(shoal.fish / (isWild(shoal) ? 50 : 200))
    return grow(shoal, gain)
  })
  if (replaced.size > 0) world.plankton = world.plankton.map((one) => replaced.get(one) ?? one)
}

/** Where two shoals overlap, fish change to the larger one. That takes a moment, so the smaller one can still escape. */
export const hunt = (world: World) => {
  const current = new Map(world.shoals.map((shoal) => [shoal.id, shoal]))
  for (const shoal of world.shoals) {
    for (const { id } of Spatial.near(world.shoals, shoal, 2 * radiusOf(shoal))) {
      const [hunter, prey] = [current.get(shoal.id)!, current.get(id)!]
      if (!canCatch(hunter, prey) || distance(hunter, prey) > radiusOf(hunter) + radiusOf(prey) / 2) continue
      const taken = Math.min(prey.fish, 1 + Math.ceil(prey.fish / 8))
      const isCaught = taken === prey.fish
      current.set(hunter.id, { ...grow(hunter, taken), catches: hunter.catches + Number(isCaught) })
      current.set(prey.id, { ...grow(prey, -taken), caughtBy: isCaught ? hunter.id : null })
    }
  }
  world.shoals = [...current.values()].filter((shoal) => isAlive(shoal) || !isWild(shoal))
}

export const addWildShoals = (world: World) => {
  while (world.shoals.length < rules.crowd) {
    world.shoals = [...world.shoals, newShoal(world, --world.lastId, 4 + roll(world, 10))]
  }
}

export const rank = (world: World) => {
  world.ranking = world.shoals.filter(isAlive).map(({ fish, id }) => ({ id, fish })).sort((a, b) => b.fish - a.fish)
}
