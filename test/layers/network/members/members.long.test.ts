import { it } from "vitest"
import { quick, run, type Scenario, scenarios } from "./scenarios.ts"

const others = (Object.keys(scenarios) as Array<Scenario>).filter((scenario) => !quick.includes(scenario))

it.each(others)("%s", (scenario) => run(scenario))
