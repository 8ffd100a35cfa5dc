import { assert, it } from "vitest"
import { play, scenarios } from "./scenarios.ts"

for (const name of scenarios.keys()) it(name, () => assert.isNull(play(name)))
