import { it } from "vitest"
import { type Scenario, tell } from "./isolated.ts"

const scenarios: ReadonlyArray<Scenario> = [
  { way: "runners", title: "one instance is killed" },
  { way: "runners", title: "two are stopped for a new version" },
  { way: "committed runners", title: "two are killed for edited rules" },
  { way: "runners", title: "an instance that a partition has removed is not ready" }
]

for (const scenario of scenarios) it(`${scenario.title}: ${scenario.way}`, () => tell(scenario))
