import { Effect } from "effect"
import { assert, describe, expect, it } from "vitest"
import { prepare } from "../../src/entries/games.ts"
import { CurrentGame } from "../../src/services/host/CurrentGame.ts"
import { testRoom } from "../../src/tools/testkit/index.ts"
import { tallyOf } from "../layers/node/mesh/tally.ts"
import { answerModule } from "./answerModule.ts"

describe("prepare", () => {
  it("loads WebAssembly once, before a node gets the game", async () => {
    let [answer, loads] = [null as unknown as () => number, 0]
    const game = tallyOf({
      prepare: async () => {
        loads++
        answer = (await WebAssembly.instantiate(Uint8Array.from(answerModule))).instance.exports["f"] as () => number
      },
      setup: () => ({ mark: answer(), ticks: 0, seats: {} })
    })
    const mark = Effect.provide(
      Effect.map(CurrentGame, (prepared) => testRoom(prepared as typeof game).state.mark),
      CurrentGame.layer(game)
    )
    assert.deepEqual(await Promise.all([Effect.runPromise(mark), Effect.runPromise(mark)]), [42, 42])
    // Virtual time cannot wait for a promise, so a prepared game must be available synchronously.
    assert.deepEqual([Effect.runSync(mark), loads], [42, 1])
  })

  it("validates the initial state afterwards", async () => {
    const game = tallyOf({ prepare: async () => {}, setup: () => ({}) })
    await expect(prepare(game)).rejects.toThrow(/setup does not match the State schema/)
  })

  it("reports a failure, and tries again at the next call", async () => {
    let loads = 0
    const game = tallyOf({ prepare: async () => assert.isAbove(++loads, 1, "offline") })
    await expect(prepare(game)).rejects.toThrow(/"tally": its prepare failed with .*offline/)
    await prepare(game)
    assert.equal(loads, 2)
  })
})
