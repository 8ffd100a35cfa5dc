/** The ledger's stories with the seed of this run. */
import { describe, it } from "vitest"
import { testSeed } from "../setup/chance.ts"
import { run, titles, waysOf } from "./stories.ts"

describe.each(titles)("%s", (title) => it.each(waysOf(title))("%s", (way) => run({ way, title }, { seed: testSeed })))
