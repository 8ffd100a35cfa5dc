import { it } from "vitest"
import { quick, run } from "./scenarios.ts"

it.each(quick)("%s", (scenario) => run(scenario))
