import { it } from "vitest"
import { run, type Scenario, stories } from "./stories.ts"

it.each(Object.keys(stories) as Array<Scenario>)("%s", (title) => run(title))
