import { strict as assert } from "node:assert"
import { test } from "node:test"
import game from "./game.js"
import { driftAt, rules } from "./physics.js"

const corner = { x: 0, y: 0, angle: 0, tick: 1000 }

/** Two ships face each other, long after their shields wore off. All gems and rocks are far away. */
const duel = (first = {}, second = {}) => {
  const state = game.join(game.join(game.initial(1), 1), 2)
  return {
    ...state,
    tick: 1000,
    gems: state.gems.map(() => corner),
    rocks: [],
    ships: {
      1: { ...state.ships[1], x: 1000, y: 1000, ...first },
      2: { ...state.ships[2], x: 1200, y: 1000, ...second }
    }
  }
}
const fire = { seat: 1, input: { heading: null, aim: 0, fire: true } }
const run = (state, ticks) => ticks === 0 ? state : run(game.step(state, []), ticks - 1)

test("a ship picks up a gem, which reappears elsewhere", () => {
  const state = game.step({ ...duel(), gems: [{ ...corner, x: 1000, y: 1000 }] }, [])
  assert.equal(state.ships[1].gems, 1)
  assert.notEqual(state.gems[0].x, 1000)
})

test("a destroyed ship spills half of its gems and comes back", () => {
  const wrecked = run(game.step(duel({}, { health: 1, gems: 40 }), [fire]), 7)
  assert.deepEqual([wrecked.ships[2].health, wrecked.ships[2].gems], [0, 20])
  assert.equal(wrecked.gems.filter(({ x }) => x === 1200).length, 20)
  assert.equal(run(wrecked, rules.respawnTicks).ships[2].health, rules.health)
})

test("a new ship is shielded", () => {
  assert.equal(run(game.step(duel({}, { spawnAt: 1000 }), [fire]), 30).ships[2].health, rules.health)
})

test("a rock stops a shot and breaks into gems", () => {
  const rocks = [{ ...corner, x: 1080, y: 1000, health: 1 }]
  const state = run(game.step({ ...duel(), rocks }, [fire]), 6)
  assert.equal(state.shots[0].hitAt > 1000, true)
  assert.equal(state.gems.filter((gem) => gem !== corner).length, rules.gemsInRock)
})

test("the first ship with a full load wins the round", () => {
  const state = game.step(duel({ gems: 7 }, { gems: rules.gemsToWin }), [])
  assert.equal(game.outcome(state).winner, 2)
  assert.deepEqual(game.outcome(state).standings, [{ seat: 1, score: 0, gamesWon: 0 }, {
    seat: 2,
    score: 0,
    gamesWon: 1
  }])
})

test("gems never drift out of the arena", () => {
  for (const gem of game.initial(1).gems) {
    const { x, y } = driftAt(gem, 100_000)
    assert.ok(x >= 0 && x <= rules.size && y >= 0 && y <= rules.size)
  }
})

test("the prediction matches the rules while nothing collides", () => {
  const input = { heading: 40, aim: 128, fire: true }
  assert.deepEqual(game.predict(game.view(duel()), 1, [input]), game.view(game.step(duel(), [{ seat: 1, input }])))
})
