/** A page that has only the description of its game plays like one that has the rules. */
import assert from "node:assert/strict"
import { it } from "vitest"
import type { ConnectedRoom } from "../../src/browser/client/ConnectedRoom.ts"
import { absentRule, describedGame } from "../../src/browser/client/DescribedGame.ts"
import { game, move, Pong, Schema } from "../../src/entries/games.ts"
import type { AnyGame } from "../../src/games/Game.ts"
import { describeGames } from "../../src/tools/vite/GameDescription.ts"
import { story } from "./ways.ts"

/** Runs the plugin's module, with `load` in the place of its import of the rules. */
const describedBy = (whole: AnyGame, load: () => Promise<unknown> = async () => {}): AnyGame => {
  const source = describeGames({ default: whole }, "/game.ts")["default"]!
  const body = source.replace(/^import .*/, "").replaceAll("import(", "load(").replace("export default", "return")
  const parameters = { absentRule, describedGame, load: () => load().then(() => ({ default: whole })) }
  return new Function(...Object.keys(parameters), body)(...Object.values(parameters))
}

const Even = Schema.Int.pipe(Schema.filter((n) => n % 2 === 0 || "must be even"))
const Counter = game({
  name: "counter",
  State: Schema.Struct({ count: Schema.Int }),
  Options: Schema.Struct({ from: Even }),
  defaults: { from: 0 },
  PlayerOptions: Schema.Struct({ luck: Even }),
  playerDefaults: { luck: 0 },
  setup: (ctx) => ({ count: ctx.options.from }),
  moves: { add: move(Even, (state, amount) => void (state.count += amount)) },
  predictMoves: { add: ({ view }, amount) => void (view.count += amount) }
})

const failureOf = (attempt: Promise<unknown>): Promise<string> =>
  attempt.then(() => "none", ({ message, reason }) => `${reason}: ${message}`)

it("gets packed views and the same refusals before the rules arrive, and predicts once they have", () =>
  story("runners", Counter, null, async (running, world) => {
    const rules = Promise.withResolvers<void>()
    const ada = await running.join("Ada", { game: describedBy(Counter, () => rules.promise) } as never) as ConnectedRoom
    const bo = await running.join("Bo") as ConnectedRoom
    await ada.moves["add"]!(2)
    assert.deepEqual(ada.view, { count: 2 })
    assert.equal(ada.client.session.codec!.hash, bo.client.session.codec!.hash)
    assert.equal(ada.client.session.counters.resyncs, 0)
    for (
      const attempt of [
        (room: ConnectedRoom) => room.moves["add"]!(3),
        (room: ConnectedRoom) => room.moves["add"]!("2"),
        (room: ConnectedRoom) => room.join({ room: "other", options: { from: 1 } }),
        (room: ConnectedRoom) => room.join({ room: "another", playerOptions: { luck: 1 } })
      ]
    ) {
      const expected = await failureOf(attempt(bo))
      assert.match(expected, /^invalid: /)
      assert.equal(await failureOf(attempt(ada)), expected)
    }
    await ada.join({ room: "last", options: { from: 4 }, playerOptions: { luck: 2 } })
    rules.resolve()
    await world.sleep(10)
    const sent = ada.moves["add"]!(2)
    assert.deepEqual(ada.view, { count: 6 })
    await sent
  }))

it("enters a predicted game once its rules have arrived, and reports rules that do not", () =>
  story("runners", Pong, null, async (running, world) => {
    const slow = describedBy(Pong, () => world.sleep(2_000))
    const beganMs = world.nowMs
    const ada = await running.join("Ada", { game: slow } as never) as ConnectedRoom
    assert(world.nowMs - beganMs >= 2_000)
    assert.notEqual(ada.client.session.codec, null)
    const broken = describedBy(Pong, () => Promise.reject(new Error("offline")))
    assert.match(await failureOf(running.join("Bo", { game: broken } as never)), /Cannot load the game's code.*offline/)
  }))
