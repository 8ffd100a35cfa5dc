import { describe, it } from "vitest"
import { crowd, stories } from "./near/stories.ts"

describe.each(["peers", "runners"] as const)("%s", (way) => {
  it.each([100, 256])("a match of %s players survives its host", (size) => crowd(way, size))
})

describe.each(["runners", "tabs"] as const)("%s", (way) => {
  it.each(Object.entries(stories))("%s", (_, tell) => tell(way))
})
