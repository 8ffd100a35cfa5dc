import { describe, it } from "vitest"
import { inModes } from "../inModes.ts"
import { stories } from "./stories.ts"

inModes(describe)(["peers", "runners"] as const)("%s", (way) => {
  it.each(Object.entries(stories))("%s", (_, tell) => tell(way))
})
