import { assert, it } from "vitest"
import { planOf, play } from "./Evening.ts"

it.each([1, 2])("an evening with light clients breaks no promise, seed %i", async (seed) => {
  const { confirmed, finding, roleChanges } = await play(planOf(seed))
  assert.isNull(finding)
  assert.isAbove(confirmed, 10)
  assert.isAbove(roleChanges, 0)
})
