import { testRoom } from "hostless/testkit"
import { expect, test } from "vitest"
import game from "./game.ts"
import { distance, isWild, rules, sightOf } from "./physics.ts"
import type { Shoal, State } from "./schemas.ts"

const here = { x: 1000, y: 1000 }

/** Ada's and Bo's shoals are 400 units apart, without shields, in a sea that is almost empty. */
const meeting = (ada: Partial<Shoal> = {}, bo: Partial<Shoal> = {}, world: Partial<State> = {}) => {
  const room = testRoom(game, { players: ["Ada", "Bo"] })
  const [first, second] = room.state.shoals.map((shoal) => ({ ...shoal, ...here, shieldTicks: 0 }))
  room.state = {
    ...room.state,
    shoals: [{ ...first, ...ada }, { ...second, x: 1400, ...bo }],
    plankton: [{ id: -1, x: 0, y: 0, worth: 1 }],
    jellies: [],
    ...world
  }
  return { room, shoal: (seat: number) => room.privateView(seat)!.me }
}

test("only one shoal eats a plankton, which reappears elsewhere", () => {
  const { room, shoal } = meeting({}, here, { plankton: [{ id: -1, ...here, worth: 5 }] })
  room.tick()
  expect([shoal(1).fish, shoal(2).fish]).toEqual([15, 10])
  expect(room.state.plankton[0]).not.toMatchObject(here)
})

test("the larger shoal takes the smaller one, whose player can then respawn", () => {
  const { room, shoal } = meeting({ fish: 30 }, here)
  expect(room.moves(2).respawn()).toMatch(/still swimming/)
  room.tick(10)
  expect(shoal(1)).toMatchObject({ fish: 40, catches: 1 })
  expect(shoal(2)).toMatchObject({ fish: 0, caughtBy: 1 })
  expect(room.view.leaders[0]).toEqual({ id: 1, fish: 40 })
  expect(room.moves(2).respawn()).toBeNull()
  expect(shoal(2)).toMatchObject({ fish: rules.firstFish, shieldTicks: rules.shieldTicks })
})

test("a new shoal is shielded", () => {
  const { room, shoal } = meeting({ fish: 30 }, { ...here, shieldTicks: 20 })
  room.tick(10)
  expect(shoal(2).fish).toBe(rules.firstFish)
})

test("a dash is faster and costs fish, but never the last ones", () => {
  const { room, shoal } = meeting({ heading: 16, dash: true }, { heading: 16 })
  room.tick(40)
  expect(shoal(1).y).toBeGreaterThan(shoal(2).y + 100)
  expect(shoal(1).fish).toBe(rules.dashAboveFish)
})

test("jellyfish sting only large shoals", () => {
  const jellies = [1000, 1400].map((x) => ({ id: -x, x, y: 1000, heading: 0 }))
  const { room, shoal } = meeting({ fish: 100 }, {}, { jellies })
  room.tick(5)
  expect([shoal(1).fish, shoal(2).fish]).toEqual([95, 10])
})

test("a player sees everything in sight, and nothing else", () => {
  const room = testRoom(game, { players: ["Ada"] })
  room.tick(10)
  const seen = room.privateView(1)!
  for (const kind of ["shoals", "plankton", "jellies"] as const) {
    const inSight = room.state[kind].filter((one) => one.id !== 1 && distance(one, seen.me) <= sightOf(seen.me))
    expect(seen[kind]).toEqual(inSight)
  }
})

test("wild shoals fill the sea, and a bot grows among them", () => {
  const room = testRoom(game, { players: ["Ada"] })
  room.addBot(1)
  room.tick(60)
  expect(room.state.shoals.filter(isWild)).toHaveLength(rules.crowd - 1)
  expect(room.privateView(1)!.me.fish).toBeGreaterThan(rules.firstFish)
}, 30_000)

test("the prediction matches the rules while nothing collides", () => {
  const { room } = meeting()
  const input = { heading: 5, dash: false }
  const predicted = game.predictPrivate!(room.privateView(1)!, 1, [input], room.view)
  room.input(1, input)
  room.tick()
  expect(predicted).toEqual(room.privateView(1))
})
