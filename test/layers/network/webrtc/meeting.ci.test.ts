import { assert, it } from "vitest"
import { isSlow } from "./ladder.ts"
import { play, scenarios } from "./scenarios.ts"

// The others run with the conformance suites.
for (const name of scenarios.keys()) if (!isSlow(name)) it(name, () => assert.isNull(play(name)))
