import { describe, it } from "vitest"
import { run, type Scenario, scenarios } from "./scenarios.ts"

describe("in a private cluster", () => {
  it.each(Object.keys(scenarios) as Array<Scenario>)("%s", (scenario) => run(scenario))
})
