import { it } from "vitest"
import { audited } from "../ways.ts"
import { run, seeds } from "./histories.ts"
import { stories } from "./stories.ts"

it.each(Object.entries(stories))("with --quorum, %s", (_, story) => audited("quorum", story.tell, story))

it.each(seeds(200))("five empty servers found one cluster, seed %i", (seed) => run("founding", seed))
it.each(seeds(500))("damage to a minority loses nothing, seed %i", (seed) => run("damage", seed))
