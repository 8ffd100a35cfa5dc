/** A move's schema transforms its argument exactly once, wherever the move comes from and whichever node applies it. */
import assert from "node:assert/strict"
import { describe, it } from "vitest"
import { z } from "zod"
import { type GameRoom, simulateNetwork } from "../../src/browser/client/index.ts"
import { game, move } from "../../src/entries/games.ts"
import { failureOf } from "./guests.ts"
import { inModes } from "./inModes.ts"
import { JsonClient } from "./jsonClient.ts"
import { devStory } from "./timeline/devServer.ts"
import { story } from "./ways.ts"

/** The output differs each time that it is parsed again, and a second parse refuses it. */
const Line = z.object({ text: z.string().trim().min(1), times: z.int().default(2) })
  .transform(({ text, times }) => `${text.repeat(times)}!`)

const chat = (members: object = {}) =>
  game({
    State: z.object({ lines: z.array(z.string()) }),
    setup: () => ({ lines: [] }),
    moves: { say: move(Line, (state, line) => state.lines.push(line)) },
    ...members
  })

type Page = GameRoom<ReturnType<typeof chat>>

inModes(describe)(["peers", "runners", "tabs", "committed"] as const)("%s", (way) => {
  it("every node applies the output, also after a failover", () =>
    story(way, chat(way === "committed" ? { ordering: "committed" } : {}), null, async (running, world) => {
      const [ada, bo] = [await running.join("Ada"), await running.join("Bo")] as [Page, Page]
      await ada.moves.say({ text: " a " })
      assert.match(await failureOf(ada.moves.say({ text: " " })), /^invalid: .*arg\.text/)
      await running.settle()
      const during = bo.moves.say({ text: "b", times: 1 })
      await running.killHost()
      await during
      await ada.moves.say({ text: "c" })
      await world.sleep(500)
      assert.deepEqual(bo.view.lines, ["aa!", "b!", "cc!"])
    }))
})

it("the JSON session gets a result for each move of a batch", () =>
  story("peers", chat(), null, async (running, world) => {
    const client = await new JsonClient(running, world, { name: "Ada" }).joined()
    const results = await client.act(
      { move: "say", arg: { text: "a", secret: 1 } },
      { move: "say", arg: "forged", parsed: true },
      { move: "say", arg: { text: " b " } }
    )
    assert.deepEqual(results.map(({ status }) => status), ["refused", "refused", "applied"])
    assert.match(JSON.stringify(results[0]), /arg\.secret: is unexpected/)
    assert.deepEqual(client.state.view, { lines: ["bb!"] })
    client.stop()
  }))

it("predictMoves gets the output", () => {
  const predictMoves = { say: ({ view }: { view: { lines: Array<string> } }, line: string) => view.lines.push(line) }
  return story("peers", chat({ predictMoves }), null, async (running) => {
    const ada = await running.join("Ada") as Page
    const sent = ada.moves.say({ text: " a " })
    assert.deepEqual(ada.view.lines, ["aa!"])
    await sent
    assert.deepEqual(ada.view.lines, ["aa!"])
  })
})

it("clients that run the rules get the output of their own moves and of the others'", () =>
  story("peers", chat({ prediction: { publicActions: true }, step: () => {} }), null, async (running, world) => {
    const [ada, bo] = [await running.join("Ada"), await running.join("Bo")] as [Page, Page]
    simulateNetwork(ada, { delay: 200 })
    const drawn = new Set<string>()
    const draw = async (ms: number): Promise<void> => {
      for (let passed = 0; passed < ms; passed += 20) {
        for (const page of [ada, bo]) drawn.add(JSON.stringify(page.frame()?.view.lines ?? []))
        await world.sleep(20)
      }
    }
    await draw(3_000)
    const sent = ada.moves.say({ text: " a " })
    await draw(180)
    assert.deepEqual([[...drawn], ada.view.lines], [["[]", `["aa!"]`], []])
    await draw(2_000)
    await sent
    assert.deepEqual([[...drawn], bo.view.lines], [["[]", `["aa!"]`], ["aa!"]])
  }))

it("the inspector applies a logged move again without parsing it", () =>
  devStory(chat(), null, async ({ control, inspect, running }) => {
    const ada = await running.join("Ada") as Page
    ada.onRollback(() => {})
    await ada.moves.say({ text: "a" })
    await ada.moves.say({ text: "b" })
    await control("step", { by: -1, unit: "move" })
    assert.deepEqual((await inspect()).position.state, { lines: ["aa!"] })
  }))
