import { it } from "vitest"
import { run, scenarios } from "./syncStories.ts"

for (const scenario of scenarios) it(Object.values(scenario).join(": "), () => run(scenario))
