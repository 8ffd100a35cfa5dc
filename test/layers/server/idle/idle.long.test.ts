/** An idle cluster slows down, and nobody notices. */
import { assert, it } from "vitest"
import { play, type Scenario, scenarios } from "./play.ts"

it.each(Object.keys(scenarios) as Array<Scenario>)("%s", async (name) => {
  for (const variation of [0, 3]) assert.isNull(await play(name, variation))
})
