import { testRoom } from "hostless/testkit"
import { expect, test } from "vitest"
import game from "./game.ts"
import { driftAt, rules } from "./physics.ts"
import type { Ship, State } from "./schemas.ts"

const corner = { x: 0, y: 0, angle: 0, tick: 1000 }
const fire = { heading: null, aim: 0, fire: true }

/** Two ships face each other, long after their shields wore off. All gems and rocks are far away. */
const duel = (second: Partial<Ship> = {}, world: Partial<State> = {}) => {
  const room = testRoom(game, { players: ["Ada", "Bo"] })
  const { gems, ships } = room.state
  room.state = {
    ...room.state,
    tick: 1000,
    gems: gems.map(() => corner),
    rocks: [],
    ships: { 1: { ...ships[1], x: 1000, y: 1000 }, 2: { ...ships[2], x: 1200, y: 1000, ...second } },
    ...world
  }
  return room
}

test("a ship picks up a gem, which reappears elsewhere", () => {
  const room = duel({}, { gems: [{ ...corner, x: 1000, y: 1000 }] })
  room.tick()
  expect(room.view.ships[1].gems).toBe(1)
  expect(room.view.gems[0].x).not.toBe(1000)
})

test("a destroyed ship spills half of its gems and comes back", () => {
  const room = duel({ health: 1, gems: 40 })
  room.input(1, fire)
  room.tick(8)
  expect(room.view.ships[2]).toMatchObject({ health: 0, gems: 20 })
  expect(room.view.gems.filter(({ x }) => x === 1200)).toHaveLength(20)
  room.tick(rules.respawnTicks)
  expect(room.view.ships[2].health).toBe(rules.health)
})

test("a new ship is shielded", () => {
  const room = duel({ spawnAt: 1000 })
  room.input(1, fire)
  room.tick(30)
  expect(room.view.ships[2].health).toBe(rules.health)
})

test("a rock stops a shot and breaks into gems", () => {
  const room = duel({}, { rocks: [{ ...corner, x: 1080, y: 1000, health: 1 }] })
  room.input(1, fire)
  room.tick(7)
  expect(room.view.shots[0].hitAt).toBeGreaterThan(1000)
  expect(room.view.gems.filter(({ x }) => x !== corner.x)).toHaveLength(rules.gemsInRock)
})

test("the first ship with a full load wins the round", () => {
  const room = duel({ gems: rules.gemsToWin })
  room.tick()
  expect(room.view).toMatchObject({ winner: 2, ships: { 1: { wins: 0 }, 2: { gems: 0, wins: 1 } } })
  room.tick(rules.bannerMs * game.tickRate / 1000)
  expect(room.view.winner).toBeNull()
})

test("gems never drift out of the arena", () => {
  const outside = testRoom(game).view.gems.map((gem) => driftAt(gem, 100_000))
    .filter(({ x, y }) => Math.min(x, y) < 0 || Math.max(x, y) > rules.size)
  expect(outside).toEqual([])
})

test("the prediction matches the rules while nothing collides", () => {
  const room = duel()
  const input = { heading: 40, aim: 128, fire: true }
  const predicted = game.predict!(room.view, 1, [input])
  room.input(1, input)
  room.tick()
  expect(predicted).toEqual(room.view)
})
