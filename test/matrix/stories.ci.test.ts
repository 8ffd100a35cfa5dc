import { describe, it } from "vitest"
import { inModes } from "./inModes.ts"
import { run, titles, waysOf } from "./stories.ts"

describe.each(titles)("%s", (title) => {
  inModes(it)(waysOf(title))("%s", (way) => run({ way, title }))
})
