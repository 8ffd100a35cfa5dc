import { describe, it } from "vitest"
import { stories } from "./stories.ts"

describe.each(["servers", "runners"] as const)("%s", (way) => {
  it.each(Object.entries(stories))("%s", (_, tell) => tell(way))
})
