import { describe, it } from "vitest"
import { testSeed } from "../../setup/chance.ts"
import { ways } from "../modes.ts"
import { run } from "./histories.ts"

describe.each(ways)("%s", (way) => {
  it.each([testSeed, testSeed + 1])("the ledger holds through deploys, seed %i", (seed) => run({ way }, seed))
})
