import { describe, it } from "vitest"
import { audited } from "../ways.ts"
import { run, seeds } from "./histories.ts"
import { stories } from "./stories.ts"

describe.each(["quorum", "committed"] as const)("%s", (way) => {
  it.each(Object.entries(stories))("%s", (_, story) => audited(way, story.tell, story))
})

it.each(seeds(200))("five empty servers found one cluster, seed %i", (seed) => run("founding", seed))
it.each(seeds(500))("damage to a minority loses nothing, seed %i", (seed) => run("damage", seed))
