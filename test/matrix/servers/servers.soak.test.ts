import { it } from "vitest"
import { testSeed } from "../../setup/chance.ts"
import { run, seeds } from "./histories.ts"

it.each(seeds(6, testSeed))("five empty servers found one cluster, seed %i", (seed) => run("founding", seed))
it.each(seeds(18, testSeed))("damage to a minority loses nothing, seed %i", (seed) => run("damage", seed))
