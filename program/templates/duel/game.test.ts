import { testRoom } from "hostless/testkit"
import { expect, test } from "vitest"
import { attacks, idle, rules } from "./fighter.ts"
import game from "./game.ts"
import type { Fighter, Input } from "./schemas.ts"

const { heavy, quick } = attacks
const ticksIn = (ms: number) => ms * game.tickRate / 1000

/** The fight is on, and the fighters stand within reach of each other. */
const faceOff = (second: Partial<Fighter> = {}, first: Partial<Fighter> = {}) => {
  const room = testRoom(game, { players: ["Ada", "Bo"] })
  room.tick(ticksIn(rules.introMs))
  Object.assign(room.state.fighters[1], { x: 0, ...first })
  Object.assign(room.state.fighters[2], { x: 80, ...second })
  return {
    room,
    hold: (seat: number, buttons: Partial<Input>) => room.input(seat, { ...idle, ...buttons }),
    of: (seat: number) => room.view.fighters[seat],
    heard: () => room.events.map(({ type }) => type)
  }
}

test("nobody moves or attacks before the round begins", () => {
  const room = testRoom(game, { players: ["Ada", "Bo"] })
  const { x } = room.view.fighters[1]
  room.input(1, { ...idle, move: 1, quick: true })
  room.tick(ticksIn(rules.introMs))
  expect(room.view).toMatchObject({ phase: "fight", fighters: { 1: { x, pose: "free" } } })
  room.tick()
  expect(room.view.fighters[1].x).toBe(x + rules.walkSpeed)
})

test("fighters cannot walk through each other, but can jump over each other", () => {
  const { hold, of, room } = faceOff()
  hold(1, { move: 1 })
  room.tick(30)
  expect(of(2).x - of(1).x).toBeGreaterThanOrEqual(rules.bodyWidth)
  hold(1, { move: 1, jump: true })
  room.tick()
  hold(1, {})
  room.tick(45)
  expect(of(1).x).toBeGreaterThan(of(2).x)
  expect(of(1)).toMatchObject({ y: 0, facing: -1 })
})

test("an attack hits once, after its start-up, and stuns and pushes the opponent", () => {
  const { heard, hold, of, room } = faceOff()
  hold(1, { quick: true })
  room.tick(quick.startUp)
  expect(of(2).health).toBe(rules.health)
  room.tick()
  hold(2, { move: -1 })
  room.tick(quick.stun)
  expect(of(2)).toMatchObject({ health: rules.health - quick.damage, pose: "stunned", x: 108 })
  room.tick(60)
  expect(heard()).toEqual(["quick", "hit"])
})

test("a quick attack interrupts a heavy one, and equal attacks both hit", () => {
  const uneven = faceOff()
  uneven.hold(1, { heavy: true })
  uneven.hold(2, { quick: true })
  uneven.room.tick(60)
  expect([uneven.of(1).health, uneven.of(2).health]).toEqual([rules.health - quick.damage, rules.health])
  const even = faceOff()
  for (const seat of [1, 2]) even.hold(seat, { quick: true })
  even.room.tick(60)
  expect(even.heard()).toEqual(["quick", "quick", "hit", "hit"])
})

test("a quick hit leads into a heavy one that cannot be blocked", () => {
  const { heard, hold, room } = faceOff()
  hold(1, { quick: true })
  room.tick(quick.startUp + 1)
  hold(1, { heavy: true })
  hold(2, { block: true })
  room.tick(30)
  expect(heard()).toEqual(["quick", "hit", "heavy", "smash"])
})

test("a block prevents damage until the guard breaks", () => {
  const { heard, hold, of, room } = faceOff()
  hold(2, { block: true })
  for (let swing = 0; swing < 2; swing++) {
    hold(1, { heavy: true })
    hold(1, {})
    room.tick(55)
  }
  expect(heard()).toEqual(["heavy", "block", "heavy", "break"])
  expect(of(2)).toMatchObject({ health: rules.health, pose: "stunned" })
})

test("a block at the last moment stuns the attacker", () => {
  const { hold, of, room } = faceOff()
  hold(1, { heavy: true })
  room.tick(heavy.startUp - 2)
  hold(2, { block: true })
  room.tick(3)
  expect(room.events.at(-1)).toEqual({ type: "parry", seat: 2 })
  expect(of(1).pose).toBe("stunned")
})

test("a knockout wins the round, and the second one wins the match", () => {
  for (const [wins, phase, winner] of [[0, "intro", undefined], [1, "result", 1]] as const) {
    const { hold, of, room } = faceOff({ health: 1 }, { wins })
    hold(1, { quick: true })
    room.tick(quick.startUp + 1 + ticksIn(rules.resultMs))
    expect([room.view.phase, of(1).wins, room.result?.winner]).toEqual([phase, wins + 1, winner])
  }
})

test("when time runs out, the healthier fighter wins the round", () => {
  for (const [health, winner] of [[50, 1], [rules.health, null]] as const) {
    const { room } = faceOff({ health })
    room.tick(ticksIn(rules.roundMs))
    expect(room.view).toMatchObject({ phase: "result", winner })
  }
}, 60_000)

test("a player who leaves gives up the match", () => {
  const { room } = faceOff()
  room.leave(1)
  expect(room.result?.players).toMatchObject([{ place: 2, exit: "left" }, { place: 1 }])
})

test.each(["quick", "heavy", "block"] as const)("the bot beats a player who only uses %s", (button) => {
  const room = testRoom(game, { players: ["Ada", "Bot"] })
  room.addBot(2)
  while (room.result === null) {
    room.input(1, { ...idle, [button]: button === "block" || room.view.tick % 20 === 0 })
    room.tick(10)
  }
  expect(room.result.winner).toBe(2)
}, 60_000)

test("a player who leaves a rated match loses it", () => {
  const room = testRoom(game, { players: ["Ada", "Bo"], queued: true })
  room.leave(1)
  expect(room.rating(1)).toBeLessThan(1000)
  expect(room.leaderboard("rating")[0]).toEqual({ name: "Bo", score: room.rating(2) })
})
