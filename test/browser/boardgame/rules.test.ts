import { runInThisContext } from "node:vm"
import { afterEach, assert, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest"
import { type BoardgameOptions, fromBoardgameIO } from "../../../src/browser/boardgame/index.ts"
import { attempt, Failed, install, type Interrupter, observed } from "../../../src/core/host/faults/TimeLimit.ts"
import { withGlobals } from "../../../src/games/RuleGlobals.ts"
import { runInVm } from "../../../src/layers/hosting/process/RuleTimeouts.ts"
import { encodeBody } from "../../../src/protocol/Frame.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"
import { type AnyGame, market, race, raid, tower } from "./games.ts"

beforeEach(() => void vi.spyOn(console, "error").mockImplementation(() => {}))
afterEach(() => void vi.restoreAllMocks())

/** Ada is player 0 in seat 1, and Bo is player 1 in seat 2. */
const seated = (game: AnyGame, seed = 1, options?: BoardgameOptions) => {
  const room = testRoom(fromBoardgameIO(game, options), { players: ["Ada", "Bo"], seed })
  assert.isNull(room.moves(1).create({}))
  for (const seat of [1, 2]) assert.isNull(room.moves(seat).claim({}))
  const seen = (seat = 1) => JSON.parse(room.privateView(seat)!.state)
  const move = (name: string, ...args: ReadonlyArray<unknown>) =>
    room.moves(1).play({ type: "MAKE_MOVE", name, args, stateID: seen()._stateID })
  const step = (type: "UNDO" | "REDO") => room.moves(1).play({ type, stateID: seen()._stateID })
  return { room, seen, move, step }
}

describe("a seat", () => {
  it("claims one playerID, which stays taken while it is away and is free once it leaves", () => {
    const room = testRoom(fromBoardgameIO(race()), { players: ["Ada", "Bo"] })
    assert.match(room.moves(1).claim({})!, /not been created/)
    room.moves(1).create({})
    assert.match(room.moves(1).play({ type: "UNDO", stateID: 0 })!, /not claimed/)
    assert.isNull(room.moves(1).claim({ playerID: "1" }))
    assert.equal(room.moves(1).claim({ playerID: "0" }), "This seat is already player 1.")
    for (const playerID of ["2", "-1", "01", "", "length"]) {
      assert.match(room.moves(2).claim({ playerID })!, /"0" to "1"/)
    }
    room.away(1)
    assert.equal(room.moves(2).claim({ playerID: "1" }), "Player 1 is already taken by Ada.")
    assert.isFalse(room.view.players[1]!.isConnected)
    room.leave(1)
    assert.isNull(room.moves(2).claim({ playerID: "1" }))
    assert.isNull(room.result)
  })

  it("creates a match only once, and only as the game allows", () => {
    const room = testRoom(fromBoardgameIO(race()), { players: ["Ada"] })
    assert.equal(room.moves(1).create({ numPlayers: 4 }), "The game is for 2 to 3 players, not 4.")
    assert.isNull(room.moves("a spectator").create({ numPlayers: 3 }))
    assert.isNull(room.moves(1).create({ numPlayers: 2 }))
    assert.lengthOf(room.view.players, 3)
    assert.equal(testRoom(fromBoardgameIO(market())).moves("Ada").create({}), "The market needs goods.")
  })

  it("can send only the game's moves and events, as its own player", () => {
    const { room, seen } = seated(raid())
    const move = { type: "MAKE_MOVE", name: "roll", args: [], stateID: 0 } as const
    for (const type of ["SYNC", "UPDATE", "RESET", "PATCH", "PLUGIN"]) {
      expect(() => room.moves(1).play({ ...move, type } as never)).toThrow(/type/)
    }
    for (const wrong of [{ name: "constructor" }, { playerID: "1" }, { stateID: undefined }]) {
      expect(() => room.moves(1).play({ ...move, ...wrong } as never)).toThrow(/does not match/)
    }
    assert.equal(room.moves(2).play(move), "Player 1 is not active.")
    assert.match(room.moves("Cy").play(move)!, /Spectators/)
    assert.match(room.moves(1).play({ ...move, stateID: 1 })!, /for state 1/)
    assert.match(room.moves(1).play({ ...move, type: "GAME_EVENT", name: "endGame" })!, /disabled the event endGame/)
    assert.equal(seen()._stateID, 0)
  })
})

describe("secrets", () => {
  const unseeded = (): AnyGame => ({ ...raid(), seed: undefined as never })

  it("reach no other view, in the state, the first state or the log", () => {
    const { move, room, seen } = seated(unseeded())
    for (const name of ["draw", "attack"]) assert.isNull(move(name))
    room.moves(2).play({ type: "MAKE_MOVE", name: "discard", args: ["my reason"], stateID: 0 })
    const { seed } = JSON.parse(room.state.match!.state).plugins.random.data
    assert.isAbove(seed.length, 30)
    const [drawn] = seen().G.players[0].hand.slice(-1)
    const found = (view: unknown) =>
      [seed, "prngstate", "deck", drawn, "gift-0", "gift-1", "my reason"].filter((one) =>
        JSON.stringify(view).includes(one)
      )
    assert.deepEqual(found(room.view), [])
    assert.deepEqual(found(room.privateView(1)), [drawn, "gift-0"])
    assert.deepEqual(found(room.privateView(2)), ["gift-1", "my reason"])
  })

  it("come from the room's generator", () => {
    const deckOf = (seed: number) => JSON.parse(seated(unseeded(), seed).room.state.match!.state).G.secret.deck
    assert.deepEqual(deckOf(1), deckOf(1))
    assert.notDeepEqual(deckOf(1), deckOf(2))
  })

  it("do not need a playerView that can handle spectators", () => {
    const { move, room, seen } = seated({ ...raid(), playerView: ({ G, playerID }) => G.players[playerID!].hand })
    assert.isNull(move("draw"))
    assert.isNull(room.view.state)
    assert.lengthOf(seen().G, 2)
  })
})

describe("a long match", () => {
  const hoard = (bytes: number): AnyGame => ({
    setup: () => ({ count: 0, text: "ü".repeat(bytes / 6) }),
    moves: { add: { redact: true, move: ({ G }) => void G.count++ } }
  })

  it.each([30_000, 1_000_000, 2_000_000])("keeps its room small with a state of %i bytes", (bytes) => {
    const { move, room, seen } = seated(hoard(bytes))
    const count = bytes < 100_000 ? 60 : 4
    for (let at = 0; at < count; at++) {
      assert.isNull(move("add", "x".repeat(15_000)))
      assert.isNull(room.moves(1).chat({ id: String(at), payload: "y".repeat(15_000) }))
    }
    assert.equal(seen().G.count, count)
    assert.isBelow(encodeBody(room.state, "msgpack").length, bytes < 100_000 ? 1_750_000 : 3 * 2 ** 20)
    const { log, logStart } = room.view
    assert.equal(logStart + log.length, count)
    assert.equal(JSON.parse(room.privateView(1)!.log[count - 1]!).action.payload.args[0].length, 15_000)
  })

  it("undoes and redoes as far as its history reaches", () => {
    const { move, seen, step } = seated(hoard(120_000))
    for (let at = 0; at < 20; at++) move("add")
    let count = 20
    while (step("UNDO") === null) assert.equal(seen().G.count, --count)
    assert.equal(count, 13)
    while (step("REDO") === null) assert.equal(seen().G.count, ++count)
    assert.equal(count, 20)
  })
})

describe("the clock and Math.random", () => {
  const stamps = (): AnyGame => ({
    setup: () => ({ startedAt: Date.now(), luck: Math.random() }),
    moves: {
      stamp: ({ G }) =>
        void Object.assign(G, { at: new Date().getTime(), luck: Math.random(), old: new Date(5).getTime() }),
      keep: ({ G }) => void (G.date = new Date())
    }
  })

  it("come from the room, without a warning", () => {
    const warn = vi.spyOn(console, "warn")
    const [one, other] = [1, 1].map((seed) => {
      const { move, room, seen } = seated(stamps(), seed)
      room.sleep(60_000)
      assert.isNull(move("stamp"))
      return seen().G
    })
    assert.deepEqual(one, other)
    assert.deepInclude(one, { at: one.startedAt + 60_000, old: 5 })
    expect(warn).not.toHaveBeenCalled()
  })

  it("are the process's own again after a move, even one that was interrupted", () => {
    const originals = [Date, Date.now, Math.random]
    const { move } = seated(stamps())
    expect(() => move("keep")).toThrow(/JSON/)
    assert.deepEqual([Date, Date.now, Math.random], originals)

    onTestFinished(install({ limitMs: 300, run: runInVm }))
    const hung = attempt(() => withGlobals({ dateMs: 0, random: () => 0 }, () => runInThisContext("for (;;);")))
    assert.instanceOf(hung, Failed)
    assert.deepEqual([Date, Date.now, Math.random], originals)
  })

  it("are the process's own for the node, when it reports a slow move", () => {
    let report = (): void => {}
    const run: Interrupter["run"] = (task, _count, _withinMs, onSlow) => {
      report = onSlow
      task(0)
      return null
    }
    onTestFinished(install({ limitMs: 300, run }))
    const seen: Array<number> = []
    const slow = (): void => void seen.push(Date.now())
    observed(
      { slow, interrupted: () => {} },
      () =>
        attempt(() =>
          withGlobals({ dateMs: () => 5, random: () => 0 }, () => {
            report()
            slow()
          })
        )
    )
    assert.isAbove(seen[0]!, 5)
    assert.equal(seen[1], 5)
  })
})

it("bots create a match, claim its players and finish it", () => {
  const room = testRoom(fromBoardgameIO(race()), { players: ["Ada", "Bo"] })
  for (const seat of room.seats) room.addBot(seat)
  room.tick(300)
  assert.deepEqual(JSON.parse(room.view.state!).ctx.gameover, { winner: "somebody" })
})

it("a new version continues a match, and converts G if it has a migration", () => {
  const { move, room } = seated(tower())
  move("stack", 2)
  const migrations = { 2: (G: { height: number }) => ({ ...G, height: G.height * 2 }) }
  const saved = { version: 1, state: room.state }
  const next = testRoom(fromBoardgameIO(tower(), { version: 3, migrations }), { players: ["Ada", "Bo"], saved })
  assert.equal(JSON.parse(next.privateView(1)!.state).G.height, 4)
  assert.match(next.moves(1).play({ type: "UNDO", stateID: 1 })!, /nothing/)
  assert.isNull(next.moves(1).play({ type: "MAKE_MOVE", name: "stack", args: [1], stateID: 1 }))
})

it("a wrong argument is named", () => {
  expect(() => fromBoardgameIO(undefined as never)).toThrow(/needs a boardgame.io game/)
  expect(() => fromBoardgameIO(fromBoardgameIO(race()) as never)).toThrow(/needs a boardgame.io game/)
  expect(() => fromBoardgameIO(race(), { players: 2 } as never)).toThrow(/no option "players"/)
  expect(() => fromBoardgameIO(race(), { migrations: { 1: (G) => G } })).toThrow(/version above 1/)
})

describe("a game for boardgame.io 0.49", () => {
  const load = (source: string) => () => fromBoardgameIO(runInThisContext(`(${source})`))

  it.each([
    ["{ moves: { mark: (G, ctx, id) => { G.cells[id] = ctx.currentPlayer } } }", "moves.mark"],
    ["{ moves: { add(G) { G.count++ } } }", "moves.add"],
    ["{ moves: { add: { move: G => ({ count: G.count + 1 }) } } }", "moves.add.move"],
    ["{ phases: { a: { turn: { onBegin: function(state, ctx) { ctx.events.endTurn() } } } } }", "phases.a.turn.onBegin"]
  ])("is named as the cause: %s", (source, path) => {
    expect(load(source)).toThrow(`0.49 or earlier: ${path} takes (G, ctx)`)
  })

  it.each([
    "{ moves: { add: ({ G }) => void G.count++, unused: (G, ctx) => void G.count-- } }",
    "{ moves: { add:G=>{G.events.endTurn()} } }",
    "{ moves: { add: (context, id) => void context.G.cells.push(id), pass: (G, ctx) => {} } }"
  ])("is not suspected in %s", (source) => {
    expect(load(source)).not.toThrow()
  })
})
