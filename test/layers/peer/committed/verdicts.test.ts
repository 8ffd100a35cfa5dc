/** Runs the scenarios about the verdicts in a committed log. */
import { it } from "vitest"
import { scenarios } from "./verdicts.ts"

for (const [title, scenario] of Object.entries(scenarios)) it(title, scenario)
