import { run, scenarios } from "./idle.ts"
import { eachScenario } from "./inModes.ts"

eachScenario(scenarios("usual"), (scenario) => `${scenario.title}: ${scenario.way}`, (scenario) => run(scenario))
