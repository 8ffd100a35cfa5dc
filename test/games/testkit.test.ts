import { assert, expect, it } from "vitest"
import { define, Gather, Pong } from "../../src/games/index.ts"
import { testRoom } from "../../src/testkit/index.ts"
import { notebook, scribbling } from "../actions/notebook.ts"

const players = ["Ada", "Bo"]

it("applies inputs on the next tick in the order of seats, or at once in a committed game", () => {
  const [ticking, committed] = (["tick", "committed"] as const).map((ordering) =>
    testRoom(notebook(ordering), { players })
  )
  for (const room of [ticking!, committed!]) for (const seat of [2, 1]) room.input(seat, { note: seat })
  assert.deepEqual([ticking!.view, committed!.view], [{}, { inputs: [2, 1] }])
  ticking!.tick()
  assert.deepEqual(ticking!.view, { inputs: [1, 2] })
})

it("applies the actions of players, spectators and bots, and returns refusals", () => {
  const room = testRoom(scribbling("tick"), { players })
  assert.deepEqual([room.send(1, { note: 7 }), room.send("Cy", { note: 1 })], ["7 is unlucky.", null])
  room.addBot(2)
  room.tick(3)
  assert.deepEqual(room.view, { Cy: [1], 2: [1, 2, 3] })
})

it("repeats with the same seed", () => {
  const [first, again, other] = [1, 1, 2].map((seed) => {
    const room = testRoom(Gather, { players, seed })
    room.addBot(1)
    room.tick(300)
    return room.state
  })
  assert.deepEqual(first, again)
  assert.notDeepEqual(first, other)
})

it("throws at the mistakes of a test or of the rules", () => {
  const game = notebook("tick")
  const room = testRoom(game, { players })
  expect(() => room.input(3, { note: 1 })).toThrow("Seat 3 is empty")
  expect(() => room.input(1, { note: 0.5 })).toThrow(/note/)
  expect(() => testRoom(game, { players: [...players, ...players] })).toThrow("All 3 seats are taken")
  const stepping = (step: typeof game.step) => () => testRoom(define({ ...game, step })).tick()
  expect(stepping((notes) => Object.assign(notes, { a: [] }))).toThrow(/step has changed state\.a in place/)
  expect(stepping(() => ({ a: [0.5] }))).toThrow(/state after step does not match/)
})

it("treats the players of a finished match as spectators", () => {
  const { Options, absence } = Pong.match!
  const game = define({
    ...notebook("tick"),
    match: { Options, absence, defaults: Pong.match!.defaults, players: () => ({ min: 1, max: 2 }) },
    outcome: (notes) => ({ standings: [], winner: null, over: "1" in notes })
  })
  const room = testRoom(game, { players })
  for (const seat of [1, 2]) room.send(seat, { note: seat })
  assert.deepEqual(room.view, { 1: [1], Bo: [2] })
})
