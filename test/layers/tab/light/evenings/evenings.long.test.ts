import { assert, it } from "vitest"
import { soaked } from "../../../../setup/soak.ts"
import { play, type Scenario, stories } from "./stories.ts"

it.each(Object.keys(stories))("no promise is broken if %s", async (story) => {
  for (const variation of soaked([0], [0, 1, 2])) assert.isNull(await play(story as Scenario, variation))
})
