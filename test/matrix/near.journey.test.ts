import { describe, it } from "vitest"
import { stories } from "./near/stories.ts"

describe.each(["servers", "runners", "tabs"] as const)("%s", (way) => {
  it.each(Object.entries(stories))("%s", (_, tell) => tell(way))
})
