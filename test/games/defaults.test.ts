import { assert, it } from "vitest"
import { type AnyGame, define, Pong, Schema } from "../../src/entries/games.ts"
import { testRoom } from "../../src/tools/testkit/index.ts"

const State = Schema.Struct({ total: Schema.Int, phase: Schema.Literal("idle", "busy") })

const counter = define({
  State,
  Action: Schema.Int,
  initial: () => ({ total: 0, phase: "idle" }),
  onAction: ({ total }, amount) => ({ total: total + amount, phase: "busy" })
})

it("plays a game of four members", () => {
  const room = testRoom(counter, { players: ["Ada", "Bo"] })
  room.send(2, 3)
  room.tick(2)
  room.leave(1)
  assert.deepEqual(room.view, { total: 3, phase: "busy" })
  assert.deepEqual(room.outcome, { standings: [], winner: null, over: false })
  assert.deepInclude(counter, { name: "game", version: 1, tickRate: 20, ordering: "tick", seats: { min: 1, max: 8 } })
})

it("has no default view in a game with secrets", () => {
  const { view: _, ...viewless }: AnyGame = counter
  for (const secrets of [{ hasSecrets: true }, { PrivateView: Schema.Int, privateView: () => 1 }] as const) {
    for (const game of [viewless, counter as AnyGame]) {
      assert.throws(() => define({ ...game, ...secrets, View: State } as AnyGame), "needs its own view")
    }
  }
})

it("has enough seats for a match", () => {
  const match = { ...Pong.match!, players: () => ({ min: 2, max: 12 }) }
  assert.equal(define({ State: Schema.Int, initial: () => 0, match }).seats.max, 12)
})

it("names the required members", () => assert.throws(() => define({} as AnyGame), "State and initial are required"))
