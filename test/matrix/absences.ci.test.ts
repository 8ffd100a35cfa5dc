import { run, scenarios } from "./absences.ts"
import { eachScenario } from "./inModes.ts"

eachScenario(
  scenarios,
  (scenario) => `Ada is away while ${scenario.title}: ${scenario.way}`,
  (scenario) => run(scenario)
)
