import { describe, it } from "vitest"
import { audited } from "../ways.ts"
import { stories } from "./stories.ts"

describe.each(["quorum", "committed"] as const)("%s", (way) => {
  it.each(Object.entries(stories))("%s", (_, story) => audited(way, story.tell, story))
})
