import { describe, expect, it } from "vitest"
import type { Way } from "./modes.ts"
import { run, stories, titles, waysOf } from "./stories.ts"

describe.each(titles)("%s", (title) => {
  it.each(waysOf(title))("%s", (way) => run({ way, title }))

  for (const [way, fault] of Object.entries(stories[title].failsIn ?? {})) {
    it(`${way} has an open fault: ${fault}`, () => expect(run({ way: way as Way, title })).rejects.toThrow(/^lost:/))
  }
})
