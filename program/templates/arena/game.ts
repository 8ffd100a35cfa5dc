/**
 * The rules: be the first to carry 100 gems. Shoot rocks to break out more gems, and shoot ships to make them spill
 * half of theirs. A ship grows with its load, so the leader is the easiest target.
 */
import { type Dice, game, withoutDraft } from "hostless/games"
import { bot } from "./bot.ts"
import { advance, driftAt, isFlying, isShielded, radiusOf, rules, shotAt, snap, touches } from "./physics.ts"
import { Input, type Point, type Ship, type Shot, State, turn } from "./schemas.ts"

const idle = { heading: null, fire: false }

const anywhere = (random: Dice) => ({ x: random.int(0, rules.size), y: random.int(0, rules.size) })
const launch = (tick: number, random: Dice, { x, y } = anywhere(random)) => {
  return { x: snap(x), y: snap(y), angle: random.int(0, turn - 1), tick }
}
const newRock = (tick: number, random: Dice) => ({ ...launch(tick, random), health: rules.rockHealth })
const spawn = (tick: number, random: Dice) => {
  const central = () => random.int(rules.size / 4, 3 * rules.size / 4)
  return { x: central(), y: central(), vx: 0, vy: 0, health: rules.health, spawnAt: tick }
}

/** The number of gems never changes: those that burst out here disappear elsewhere. */
const spill = (state: State, random: Dice, from: Point, count: number) => {
  const first = random.int(1, rules.gems)
  for (let n = 0; n < count; n++) state.gems[(first + n) % rules.gems] = launch(state.tick, random, from)
}

/** Damages the rock or ship that the shot touches, and returns whether there was one. */
const hit = (state: State, random: Dice, shot: Shot, rockPoints: Array<Point>) => {
  const point = shotAt(shot, state.tick)
  const index = rockPoints.findIndex((rock) => touches(point, rock, rules.rockRadius))
  if (index >= 0) {
    const rock = state.rocks[index]
    if (rock.health === 1) spill(state, random, rockPoints[index], rules.gemsInRock)
    state.rocks[index] = rock.health === 1 ? newRock(state.tick, random) : { ...rock, health: rock.health - 1 }
    rockPoints[index] = driftAt(state.rocks[index], state.tick)
    return true
  }
  const ship = Object.values(state.ships)
    .find((one) => touches(point, one, radiusOf(one) + 8) && isFlying(one) && one !== state.ships[shot.seat])
  if (ship === undefined) return false
  if (isShielded(ship, state.tick) || --ship.health > 0) return true
  const lost = Math.ceil(ship.gems / 2)
  spill(state, random, ship, lost)
  ship.gems -= lost
  ship.spawnAt = state.tick + rules.respawnTicks
  return true
}

/** Lets a ship bounce off rocks and pick up gems. */
const collide = (state: State, random: Dice, ship: Ship, rockPoints: Array<Point>, gemPoints: Array<Point>) => {
  const radius = radiusOf(ship)
  const rock = rockPoints.find((point) => touches(ship, point, radius + rules.rockRadius))
  if (rock) Object.assign(ship, { vx: snap((ship.x - rock.x) / 6), vy: snap((ship.y - rock.y) / 6) })
  gemPoints.forEach((point, index) => {
    if (!touches(ship, point, radius + rules.reach)) return
    gemPoints[index] = state.gems[index] = launch(state.tick, random)
    ship.gems++
  })
}

export default game({
  name: "my-game",
  // Increase this when the state changes, and add `migrations` to continue stored matches, or `startsAfreshAt`.
  version: 1,
  tickRate: 30,
  players: { max: 16 },
  State,
  Input,
  setup: ({ random }) => {
    const gems = Array.from({ length: rules.gems }, () => launch(0, random))
    const rocks = Array.from({ length: rules.rocks }, () => newRock(0, random))
    return { tick: 0, ships: {}, gems, rocks, shots: [], winner: null }
  },
  join: (state, { random, seat }) => {
    state.ships[seat] = { ...idle, ...spawn(state.tick, random), aim: 0, gems: 0, wins: 0, firedAt: 0 }
  },
  leave: (state, { seat }) => delete state.ships[seat],
  away: (state, { seat }) => Object.assign(state.ships[seat], idle),
  /**
   * One tick: move everything, then resolve collisions. Most of the 300 gems and rocks stay as they are. So `step` copies the
   * ships and the lists, and replaces a gem, rock or shot that changes.
   */
  step: withoutDraft((before, inputs, { after, random }) => {
    const state = { ...advance(before, inputs), gems: [...before.gems], rocks: [...before.rocks] }
    const { tick } = state
    const rockPoints = state.rocks.map((rock) => driftAt(rock, tick))
    state.shots = state.shots.map((shot) =>
      shot.hitAt === null && hit(state, random, shot, rockPoints) ? { ...shot, hitAt: tick } : shot
    )
    const gemPoints = state.gems.map((gem) => driftAt(gem, tick))
    for (const [seat, ship] of Object.entries(state.ships)) {
      if (isFlying(ship)) collide(state, random, ship, rockPoints, gemPoints)
      else if (tick >= ship.spawnAt) Object.assign(ship, spawn(tick, random))
      if (ship.gems < rules.gemsToWin) continue
      for (const other of Object.values(state.ships)) other.gems = 0
      ship.wins++
      state.winner = Number(seat)
      after(rules.bannerMs, "hideWinner")
    }
    return state
  }),
  timers: { hideWinner: (state) => state.winner = null },
  /** Both ends run this, and a client is sent only what it gets wrong: new inputs and collisions. */
  ahead: advance,
  /** Shows a player's own input at once, before the host confirms it. */
  predict: (view, seat, inputs) => advance(view, inputs.map((input) => ({ seat, input }))),
  scores: ({ ships }) => Object.fromEntries(Object.entries(ships).map(([seat, { gems }]) => [seat, gems])),
  bot
})
