/**
 * The rules: be the first to carry 100 gems. Shoot rocks to break out more gems, and shoot ships to make them spill
 * half of theirs. A ship grows with its load, so the leader is the easiest target.
 */
import { define, Random } from "hostless/games"
import { bot } from "./bot.ts"
import { advance, driftAt, isFlying, isShielded, radiusOf, rules, shotAt, snap, touches } from "./physics.ts"
import { Input, type Launch, type Point, type Rock, type Ship, type Shot, State, turn, View } from "./schemas.ts"

const idle = { heading: null, fire: false }

/** A copy of the state that may be changed. */
interface World extends State {
  ships: Record<string, Ship>
  gems: Array<Launch>
  rocks: Array<Rock>
  shots: Array<Shot>
  lastWin: State["lastWin"]
  random: State["random"]
}

/** Rules must not change the state that they are given, so `change` works on a copy that is one level deep. */
const edit = (state: State, change: (world: World) => void): State => {
  const { gems, rocks, ships, shots } = state
  const world = { ...state, ships: { ...ships }, gems: [...gems], rocks: [...rocks], shots: [...shots] }
  change(world)
  return world
}

const roll = (world: World, below: number) => {
  const [value, random] = Random.nextInt(world.random, below)
  world.random = random
  return value
}
const anywhere = (world: World): Point => ({ x: roll(world, rules.size), y: roll(world, rules.size) })
const launch = (world: World, { x, y } = anywhere(world)) => ({
  x: snap(x),
  y: snap(y),
  angle: roll(world, turn),
  tick: world.tick
})
const newRock = (world: World) => ({ ...launch(world), health: rules.rockHealth })
const central = (world: World) => rules.size / 4 + roll(world, rules.size / 2)
const spawn = (world: World) => ({
  x: central(world),
  y: central(world),
  vx: 0,
  vy: 0,
  health: rules.health,
  spawnAt: world.tick
})

/** The number of gems never changes: those that burst out here disappear elsewhere. */
const spill = (world: World, from: Point, count: number) => {
  const first = roll(world, rules.gems)
  for (let n = 0; n < count; n++) world.gems[(first + n) % rules.gems] = launch(world, from)
}

/** Damages the rock or ship that the shot touches, and returns whether there was one. */
const hit = (world: World, shot: Shot, rockPoints: Array<Point>) => {
  const point = shotAt(shot, world.tick)
  const index = rockPoints.findIndex((rock) => touches(point, rock, rules.rockRadius))
  if (index >= 0) {
    const rock = world.rocks[index]
    if (rock.health === 1) spill(world, rockPoints[index], rules.gemsInRock)
    world.rocks[index] = rock.health === 1 ? newRock(world) : { ...rock, health: rock.health - 1 }
    rockPoints[index] = driftAt(world.rocks[index], world.tick)
    return true
  }
  for (const [seat, ship] of Object.entries(world.ships)) {
    if (Number(seat) === shot.seat || !isFlying(ship) || !touches(point, ship, radiusOf(ship) + 8)) continue
    if (isShielded(ship, world.tick)) return true
    const lost = Math.ceil(ship.gems / 2)
    if (ship.health === 1) spill(world, ship, lost)
    world.ships[seat] = ship.health === 1
      ? { ...ship, health: 0, gems: ship.gems - lost, spawnAt: world.tick + rules.respawnTicks }
      : { ...ship, health: ship.health - 1 }
    return true
  }
  return false
}

/** Lets a ship bounce off rocks and pick up gems. */
const collide = (world: World, ship: Ship, rockPoints: Array<Point>, gemPoints: Array<Point>): Ship => {
  const radius = radiusOf(ship)
  const rock = rockPoints.find((point) => touches(ship, point, radius + rules.rockRadius))
  const bounce = rock && { vx: snap((ship.x - rock.x) / 6), vy: snap((ship.y - rock.y) / 6) }
  let { gems } = ship
  gemPoints.forEach((point, index) => {
    if (!touches(ship, point, radius + rules.reach)) return
    world.gems[index] = gemPoints[index] = launch(world)
    gems++
  })
  return { ...ship, ...bounce, gems }
}

const endRound = (world: World, winner: string) => {
  world.lastWin = { seat: Number(winner), tick: world.tick }
  for (const [seat, ship] of Object.entries(world.ships)) {
    world.ships[seat] = { ...ship, gems: 0, wins: ship.wins + (seat === winner ? 1 : 0) }
  }
}

const steer = <A extends View>(view: A, seat: number, input: Partial<Input>): A =>
  seat in view.ships ? { ...view, ships: { ...view.ships, [seat]: { ...view.ships[seat], ...input } } } : view

/** The seat that won the last round, for as long as that is shown. */
export const winnerOf = ({ lastWin, tick }: View) =>
  lastWin && tick < lastWin.tick + rules.bannerTicks ? lastWin.seat : null

export default define({
  name: "my-arena",
  // Increase this when the rules change. Nodes with different versions do not play together.
  version: 1,
  tickRate: 30,
  ordering: "tick",
  seats: { min: 1, max: 16 },
  State,
  View,
  Input,
  initial: (seed) =>
    edit({ tick: 0, ships: {}, gems: [], rocks: [], shots: [], lastWin: null, random: Random.make(seed) }, (world) => {
      world.gems = Array.from({ length: rules.gems }, () => launch(world))
      world.rocks = Array.from({ length: rules.rocks }, () => newRock(world))
    }),
  join: (state, seat) =>
    edit(state, (world) => {
      world.ships[seat] = { ...idle, ...spawn(world), aim: 0, gems: 0, wins: 0, firedAt: 0 }
    }),
  leave: (state, seat) => edit(state, (world) => delete world.ships[seat]),
  away: (state, seat) => steer(state, seat, idle),
  /** One tick: apply the inputs, move everything, then resolve collisions. */
  step: (state, inputs) =>
    edit(advance(inputs.reduce((now, { input, seat }) => steer(now, seat, input), state)), (world) => {
      const rockPoints = world.rocks.map((rock) => driftAt(rock, world.tick))
      world.shots.forEach((shot, index) => {
        if (shot.hitAt === null && hit(world, shot, rockPoints)) world.shots[index] = { ...shot, hitAt: world.tick }
      })
      const gemPoints = world.gems.map((gem) => driftAt(gem, world.tick))
      for (const [seat, ship] of Object.entries(world.ships)) {
        if (isFlying(ship)) world.ships[seat] = collide(world, ship, rockPoints, gemPoints)
        else if (world.tick >= ship.spawnAt) world.ships[seat] = { ...ship, ...spawn(world) }
      }
      const winner = Object.keys(world.ships).find((seat) => world.ships[seat].gems >= rules.gemsToWin)
      if (winner !== undefined) endRound(world, winner)
    }),
  view: ({ random: _random, ...view }) => view,
  /** Both ends run this, and a client is sent only what it gets wrong: new inputs and collisions. */
  ahead: advance,
  /** Shows a player's own input at once, before the host confirms it. */
  predict: (view, seat, inputs) => advance(inputs.reduce((now, input) => steer(now, seat, input), view)),
  outcome: (state) => ({
    standings: Object.entries(state.ships)
      .map(([seat, { gems, wins }]) => ({ seat: Number(seat), score: gems, gamesWon: wins })),
    winner: winnerOf(state),
    over: false
  }),
  bot
})
