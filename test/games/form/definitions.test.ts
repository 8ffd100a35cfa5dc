import { assert, describe, it } from "@effect/vitest"
import * as v from "valibot"
import { z } from "zod"
import { game, move, Schema } from "../../../src/entries/games.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"

const base = { State: z.object({ n: z.int() }), setup: () => ({ n: 0 }) }
const nothing = () => {}

it.each([
  [{ playerView: nothing }, `unknown member "playerView". Use "privateView".`],
  [{ tickrate: 5 }, `unknown member "tickrate". Did you mean "tickRate"?`],
  [{ replay: {} }, `unknown member "replay". Did you mean "replays"?`],
  [{ onJoin: nothing }, `Did you mean "join"?`],
  [{ players: { minimum: 2 } }, `players has no member "minimum".`],
  [{ players: { min: 2 }, lobby: { move: {} } }, `lobby has no member "move". Did you mean "moves"?`],
  [{ players: { min: 3, max: 2 } }, "3 to 2"],
  [{ players: { min: 2 }, lobby: { State: z.int(), setup: () => 0 } }, "lobby.setup must return an object"],
  [{ players: { min: 2 }, lobby: { State: base.State, setup: () => ({}) } }, "does not match lobby.State: n"],
  [{ lateJoin: true }, "lateJoin requires players.min"],
  [{ moves: { bid: (_state, _coins, _ctx) => {} } }, "moves.bid takes an argument, so it needs a schema"],
  [{ moves: { bid: move(undefined as never, nothing) } }, "the argument of moves.bid must be a schema"],
  [{ timers: { turn: nothing }, shownTimers: ["trun"] }, `Did you mean "turn"?`],
  [{ privateView: nothing }, "privateView requires view"],
  [{ Options: z.object({ n: z.int() }), defaults: { n: "1" } }, "defaults is invalid"],
  [{ State: { n: "number" } }, "State must be a schema"],
  [{ setup: () => ({ n: "0" }) }, "the result of setup does not match the State schema: n"],
  [{ setup: () => ({ n: 0, deck: [] }) }, "deck: is unexpected"],
  [{ setup: () => ({ n: new Map() }) }, "state.n is an instance of Map"],
  [{ State: z.int(), setup: () => 0 }, "which is an object or an array"],
  [{ setup: (ctx) => ({ n: ctx.players[0].seat }) }, "starting it threw TypeError"],
  [{ View: z.object({}), view: (state) => state }, "the result of view does not match the View schema"],
  [{ name: "Pong 2" }, "name must be"],
  [{ name: "p".repeat(49) }, "name must be"],
  [{ version: 0 }, "version is 0"],
  [{ tickRate: 0.5 }, "tickRate is 0.5"],
  [{ tickRate: 241 }, "tickRate is 241"],
  [{ players: { min: 0, max: 4 } }, "players is 0 to 4"],
  [{ players: { max: Infinity } }, "players is 1 to Infinity"],
  [{ players: { min: 2 }, ordering: "committed" }, "a lobby needs a clock"],
  [{ setup: undefined }, "State and setup are required"],
  [{ lobbyView: nothing }, "lobbyView requires players.min"],
  [{ predictPrivate: nothing }, "predictPrivate requires privateView"],
  [
    { view: nothing, privateView: nothing, predictPrivate: nothing, ordering: "committed" },
    "predictPrivate cannot be used"
  ],
  [{ version: 2, migrations: { 1: { stat: nothing } } }, `Did you mean "state"?`]
])("refuses %o", (members, message) => {
  assert.throws(() => game({ ...base, ...members } as never), TypeError, message)
})

it("has defaults for all but State and setup, and accepts the limits", () => {
  assert.deepInclude(game(base), {
    name: "game",
    version: 1,
    tickRate: 20,
    ordering: "tick",
    seats: { min: 1, max: 8 }
  })
  for (const limit of [{ tickRate: 1 }, { tickRate: 240 }, { players: { max: 1 } }]) {
    assert.isDefined(game({ ...base, ...limit }))
  }
})

describe.each([
  ["Effect", Schema.Struct({ n: Schema.Int }), Schema.Int.pipe(Schema.filter((n) => n % 2 === 0))],
  ["Zod", z.object({ n: z.int() }), z.int().refine((n) => n % 2 === 0)],
  ["Valibot", v.object({ n: v.number() }), v.pipe(v.number(), v.check((n) => n % 2 === 0))]
])("with %s", (_, State, Even) => {
  it("a refinement decides", () => {
    const players = ["Ada"]
    const room = testRoom(game({ ...base, State, moves: { set: move(Even, (state, n) => state.n = n) } }), {
      players
    })
    room.moves(1).set(2)
    assert.throws(() => room.moves(1).set(3), /does not match/)
    assert.deepEqual(room.view, { n: 2 })
  })

  it("a view with a field that its schema lacks is refused", () => {
    const Leaking = game({
      ...base,
      View: State,
      view: ({ n }) => n === 0 ? { n } : { n, deck: [1] },
      moves: { go: (state) => state.n++ }
    })
    const room = testRoom(Leaking, { players: ["Ada"] })
    room.moves(1).go()
    assert.throws(() => room.view, /deck/)
  })
})

it.each([
  [z.object({ n: z.int() }).refine(async () => true), "asynchronous"],
  [z.object({ n: z.int().transform(String) }), "is changed by its schema"],
  [z.object({ n: z.int(), m: z.int().default(1) }), "a schema's default does not count"]
])("refuses a state that its schema would change or wait for: %#", (State, message) => {
  assert.throws(() => game({ ...base, State } as never), message)
})
