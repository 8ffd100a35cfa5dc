import { eachScenario } from "./inModes.ts"
import { run, scenarios } from "./syncStories.ts"

eachScenario(scenarios, (scenario) => Object.values(scenario).join(": "), (scenario) => run(scenario))
