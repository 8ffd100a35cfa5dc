/** boardgame.io's own client, on every engine. */
import { Client } from "boardgame.io/client"
import { afterEach, assert, beforeEach, describe, test, vi } from "vitest"
import { fromBoardgameIO, Hostless } from "../../src/browser/boardgame/index.ts"
import type { View } from "../../src/browser/boardgame/Views.ts"
import type { Absence } from "../../src/browser/client/index.ts"
import { type AnyGame, race, raid } from "../browser/boardgame/games.ts"
import type { World } from "../layers/tab/evenings/World.ts"
import { slow } from "../setup/slow.ts"
import type { Running } from "./harness/Running.ts"
import { inModes } from "./inModes.ts"
import { story } from "./ways.ts"

beforeEach(() => void vi.spyOn(console, "error").mockImplementation(() => {}))
afterEach(() => void vi.restoreAllMocks())

const clientsOf = (make: () => AnyGame, running: Running, world: World) => {
  const until = async (what: string, holds: () => unknown): Promise<void> => {
    for (let waitedMs = 0; !holds(); waitedMs += 100) {
      assert.isBelow(waitedMs, 120_000, `waiting for ${what}`)
      await world.sleep(100)
    }
  }
  const enter = async (name: string, playerID?: string, options = {}) => {
    const room = await running.join(name, { spectate: playerID === undefined, ...options })
    const errors: Array<string> = []
    const multiplayer = Hostless({ room: room as never, onError: ({ message }) => errors.push(message) })
    const client = Client({ game: make(), multiplayer, debug: false, ...playerID && { playerID } })
    client.start()
    await until(`${name}'s first state`, () => client.getState() ?? errors.length > 0)
    return { client, errors, room, state: () => client.getState()! }
  }
  return { enter, until }
}

/** `peek` succeeds in a client, which cannot see the deck, and is invalid on the server. */
const stamped = (): AnyGame => {
  const { moves, ...game } = raid()
  return {
    ...game,
    moves: {
      ...moves,
      stamp: ({ G }) => void (G.stamp = [Date.now(), Math.random()]),
      count: ({ G }) => void (G.count = (G.count ?? 0) + 1),
      peek: ({ G }) => G.secret ? "INVALID_MOVE" : void (G.peeked = true)
    }
  }
}

inModes(describe)(["quorum", "runners", "tabs"] as const)("%s", (way) => {
  test("clients keep their hands, log, chat and clock through the loss of the host", () =>
    story(way, fromBoardgameIO(stamped()), null, async (running, world) => {
      const { enter, until } = clientsOf(stamped, running, world)
      const ada = await enter("Ada", "0")
      ada.client.moves["draw"]!()
      await until("the card", () => ada.state().G.players[0].hand.length === 2)
      const second = await enter("Eve", "0")
      assert.deepEqual([second.errors, second.client.getState()], [["Player 0 is already taken by Ada."], null])
      const bo = await enter("Bo", "1")
      const cy = await enter("Cy")
      const all = [ada, bo, cy]
      const reach = (id: number) =>
        until(`state ${id}`, () => all.every(({ state }) => state()._stateID === id && state().log.length === id))
      assert.deepEqual(all.map(({ state }) => Object.keys(state().G.players)), [["0"], ["1"], []])
      assert.deepEqual(
        all.map(({ client }) => Object.keys(client.getInitialState().G)),
        all.map(() => ["players", "rolls"])
      )

      ada.client.moves["peek"]!()
      assert.isTrue(ada.state().G.peeked)
      ada.client.moves["count"]!()
      await until("the refusals", () => ada.state().G.peeked === undefined)
      assert.deepEqual(ada.errors.splice(1), [
        "The request was made for state 2, but the game is at state 1. It follows a move that was refused or undone."
      ])
      assert.deepEqual(ada.errors, ["The move peek is invalid."])
      ada.client.moves["stamp"]!()
      await reach(2)
      const { stamp } = cy.state().G
      await world.sleep(30_000)
      bo.client.sendChatMessage({ text: "Hello" })
      await until("the chat", () => cy.client.chatMessages.length === 1)

      await running.killHost()
      for (let count = 0; count < 3; count++) ada.client.moves["count"]!()
      bo.client.sendChatMessage("Still here")
      await reach(5)
      ada.client.undo()
      await reach(6)
      for (const { client, state } of all) {
        assert.deepInclude(state().G, { stamp, count: 2 })
        assert.deepEqual(state().log, cy.state().log)
        await until("the chat", () => client.chatMessages.length === 2)
        assert.deepEqual(client.chatMessages.map(({ payload, sender }) => [sender, payload]), [
          ["1", { text: "Hello" }],
          ["1", "Still here"]
        ])
      }
      ada.client.moves["stamp"]!()
      await reach(7)
      const later = cy.state().G.stamp[0]
      assert.isAbove(later - stamp[0], 30_000)
      assert.closeTo(later, world.time.unsafeCurrentTimeMillis(), 2_000)

      const { hand } = bo.state().G.players[1]
      running.close("Bo")
      await until("Bo's absence", () => ada.client.matchData![1]!.isConnected === false)
      await world.sleep(20_000)
      const back = await enter("Bo", "1")
      assert.deepEqual(back.state().G.players[1].hand, hand)
      await until("Bo's return", () => ada.client.matchData![1]!.isConnected)
      assert.deepEqual(ada.client.matchData!.map(({ name }) => name), ["Ada", "Bo"])
    }, { nodes: way === "runners" ? ["A", "B", "C", "gateway 1"] : undefined as never }))

  test("a bot plays the free playerID, until a person claims it", () =>
    story(way, fromBoardgameIO(race()), null, async (running, world) => {
      const { enter, until } = clientsOf(race, running, world)
      const ada = await enter("Ada", "0")
      ada.room.addBot("hard")
      ada.client.events.endTurn!()
      await until("the bot's turn to end", () => ada.state().ctx.turn === 3)
      const bo = await enter("Bo", "1")
      ada.client.events.endTurn!()
      await world.sleep(2_000)
      assert.deepEqual([bo.state().isActive, bo.state().ctx.turn, bo.errors], [true, 4, []])
    }))
})

test("a client follows the room when play is undone, and its plugin actions are taken back", () => {
  const make = (): AnyGame => ({
    plugins: [{ name: "flag", setup: () => ({ isUp: false }), action: () => ({ isUp: true }) }],
    setup: () => ({ notes: [] }),
    turn: { activePlayers: { all: "writing" } },
    moves: { note: ({ G }, text) => void G.notes.push(text) }
  })
  return story("tabs", fromBoardgameIO(make()), null, async (running, world) => {
    const { enter, until } = clientsOf(make, running, world)
    const hasty = { onAbsence: (absence: Absence | null) => absence?.continueWithout() }
    const all = [await enter("Ada", "0", hasty), await enter("Bo", "1", hasty)] as const
    const [ada, bo] = all
    ada.client.plugins["flag"]!()
    await until("the refusal", () => ada.state().plugins["flag"]!.data.isUp === false)
    assert.match(ada.errors.join(), /not PLUGIN/)

    await running.settle()
    running.cut("Bo")
    for (const [at, { client }] of all.entries()) client.moves["note"]!(`first ${at}`)
    ada.client.moves["note"]!("second")
    await until("both sides to play", () => ada.state().log.length === 2 && bo.state().log.length === 1)
    running.heal()
    await until("one history", () => `${ada.state().G.notes}` === `${bo.state().G.notes}`)
    for (const { state } of all) {
      assert.deepEqual(state().log.map(({ action }) => action.payload.args[0]), state().G.notes)
    }
  })
})

slow(test)("a state of 1 MB reaches a player", () => {
  const make = (): AnyGame => ({
    setup: () => ({ text: "x".repeat(1_000_000), count: 0 }),
    moves: { add: { client: false, move: ({ G }) => void G.count++ } }
  })
  return story("quorum", fromBoardgameIO(make()), null, async (running, world) => {
    const { enter, until } = clientsOf(make, running, world)
    const { client, state } = await enter("Ada", "0")
    for (const count of [1, 2]) {
      client.moves["add"]!()
      await until("the move", () => state().G.count === count)
    }
  })
})

const cues = (): AnyGame => ({
  setup: () => ({ hits: 0, secret: "hidden" }),
  moves: { hit: ({ G }) => void G.hits++ },
  playerView: ({ G }) => ({ hits: G.hits })
})

inModes(describe)(["quorum", "runners", "tabs"] as const)("%s", (way) => {
  test("clients get the state after every move of a burst, with its log entry", () =>
    story(way, fromBoardgameIO(cues()), null, async (running, world) => {
      const { enter, until } = clientsOf(cues, running, world)
      const ada = await enter("Ada", "0")
      const others = [await enter("Bo", "1"), await enter("Cy")]
      const seen = others.map(({ client }) => {
        const states = new Set<string>()
        client.subscribe((state) => states.add(`${JSON.stringify(state!.G)} ${state!.log.length}`))
        return states
      })
      for (let count = 0; count < 5; count++) ada.client.moves["hit"]!()
      await until("the moves", () => others.every(({ state }) => state().G.hits === 5))
      const expected = [0, 1, 2, 3, 4, 5].map((hits) => `{"hits":${hits}} ${hits}`)
      for (const states of seen) assert.deepEqual([...states], expected)

      await world.sleep(6_000)
      ada.client.moves["hit"]!()
      await until("a later move", () => others[1]!.state().G.hits === 6)
      assert.deepEqual((others[1]!.room.view as View).recent, {})
    }))
})

test("a client that has lost its seat takes back its move", () =>
  story("quorum", fromBoardgameIO(cues()), null, async (running, world) => {
    const { enter, until } = clientsOf(cues, running, world)
    const ada = await enter("Ada", "0")
    ada.client.moves["hit"]!()
    await world.sleep(1_000)
    ada.room.leave()
    await until("the seat to go", () => !ada.state().isConnected)
    ada.client.moves["hit"]!()
    await until("the refusal", () => ada.errors.length === 1)
    await world.sleep(100)
    assert.deepEqual([ada.state().G.hits, ada.state().log.length], [1, 1])
  }))
