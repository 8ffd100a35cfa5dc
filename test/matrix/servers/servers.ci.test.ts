import { it } from "vitest"
import { audited } from "../ways.ts"
import { run, seeds } from "./histories.ts"
import { stories } from "./stories.ts"

// The long suite has the other modes.
it.each(Object.entries(stories))("%s", (_, story) => audited("Raft", story.tell, { limitMs: 90_000, ...story }))

it.each(seeds(3))("five empty servers found one cluster, seed %i", (seed) => run("founding", seed))
it.each(seeds(6))("damage to a minority loses nothing, seed %i", (seed) => run("damage", seed))
