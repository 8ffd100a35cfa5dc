import assert from "node:assert/strict"
import { it } from "vitest"
import { define, Schema } from "../../src/entries/games.ts"
import { story } from "./ways.ts"

it.each([false, true])("the log names a failure's recording, and quotes no input (secrets: %s)", (hasSecrets) => {
  const game = define({
    State: Schema.Int,
    View: Schema.Int,
    Input: Schema.String,
    ...hasSecrets && { hasSecrets },
    initial: () => 0,
    view: (count) => count,
    step: (count, inputs) => inputs.length > 0 ? assert.fail("planted") : count
  })
  return story("LAN", game, null, async (running, world, logs) => {
    const ada = await running.join("Ada")
    ada.setInput("sideways")
    await world.sleep(1_000)
    assert.match(logs.join(), /a rule failed.*planted/s)
    assert.doesNotMatch(logs.join(), /sideways/)
    const { recordings: [failure] } = await running.backend(running.nodes[0]!).recordings()
    assert.ok(logs.join().includes(failure!.key))
  })
})
