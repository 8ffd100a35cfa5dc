import { assert, it } from "vitest"
import { planOf, play } from "./Evening.ts"
import { play as playStory, type Scenario, stories } from "./stories.ts"

it.each(Object.keys(stories))("no promise is broken if %s", async (story) => {
  assert.isNull(await playStory(story as Scenario, 0))
})

it.each([
  [23, "a returning voter can continue without a lost majority before it has a room"],
  [26, "a tab hears of a loss although its first view is only behind"],
  [1028, "a tab that could not save does not host the same epoch again"],
  [912305038, "a host that wakes confirms nothing before it has asked its peers"]
])("seed %i: %s", async (seed) => {
  assert.isNull((await play(planOf(seed))).finding)
})

it("a random evening breaks no promise, and repeats exactly", async () => {
  const traces = [[], []] as Array<Array<string>>
  for (const lines of traces) {
    const { confirmed, finding } = await play(planOf(2, 40), (line) => lines.push(line))
    assert.isNull(finding)
    assert.isAbove(confirmed, 20)
  }
  assert.deepEqual(traces[0], traces[1])
})
