import { describe, it } from "vitest"
import { run, titles, waysOf } from "./stories.ts"

describe.each(titles)("with a game from game(), %s", (title) => {
  it.each(waysOf(title))("%s", (way) => run({ way, title }, { hasContext: true }))
})
