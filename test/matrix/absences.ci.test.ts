import { it } from "vitest"
import { run, scenarios } from "./absences.ts"

for (const scenario of scenarios) it(`Ada is away while ${scenario.title}: ${scenario.way}`, () => run(scenario))
