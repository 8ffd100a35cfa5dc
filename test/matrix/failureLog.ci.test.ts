import assert from "node:assert/strict"
import { it } from "vitest"
import { game, Schema } from "../../src/entries/games.ts"
import { story } from "./ways.ts"

it.each([false, true])("the log names a failure's recording, and quotes no input (prediction: %s)", (prediction) => {
  const failing = game({
    prediction,
    State: Schema.Struct({}),
    Input: Schema.String,
    setup: () => ({}),
    step: (_, inputs) => inputs.length > 0 && assert.fail("planted")
  })
  return story("LAN", failing, null, async (running, world, logs) => {
    const ada = await running.join("Ada")
    ada.setInput("sideways")
    await world.sleep(1_000)
    assert.match(logs.join(), /a rule failed.*planted/s)
    assert.doesNotMatch(logs.join(), /sideways/)
    const { recordings: [failure] } = await running.backend(running.nodes[0]!).recordings()
    assert.ok(logs.join().includes(failure!.key))
  })
})
