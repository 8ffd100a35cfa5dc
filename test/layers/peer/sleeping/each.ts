import { assert, test } from "vitest"
import type { Mode } from "./Servers.ts"
import { play, type Scenario } from "./stories.ts"

/** One test for each of the stories. */
export const each = (stories: object, mode: Mode) =>
  test.each(Object.keys(stories) as Array<Scenario["name"]>)("%s", async (name) => {
    const finding = await play({ name, mode }, 0)
    assert.isNull(finding, finding ?? undefined)
  })
