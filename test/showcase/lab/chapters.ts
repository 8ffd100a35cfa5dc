/** The tutorial's pages, as the lab sees them. */
import { readdirSync, readFileSync } from "node:fs"
import { partsOf } from "../../../scripts/lessons.js"

export const chapters = readdirSync("docs/tutorial").map((file) => {
  const text = readFileSync(`docs/tutorial/${file}`, "utf8")
  const scenarios = Array.from(text.matchAll(/```scenario\n([^`]*)/g), ([, scenario]) => scenario!)
  return { name: file.slice(0, -".md".length), scenarios, scenario: scenarios[0] ?? null, steps: partsOf(text).steps }
})
