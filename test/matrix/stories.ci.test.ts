import { describe, it } from "vitest"
import { run, titles, waysOf } from "./stories.ts"

describe.each(titles)("%s", (title) => {
  it.each(waysOf(title))("%s", (way) => run({ way, title }))
})
