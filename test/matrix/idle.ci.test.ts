import { it } from "vitest"
import { run, scenarios } from "./idle.ts"

for (const scenario of scenarios("usual")) it(`${scenario.title}: ${scenario.way}`, () => run(scenario))
