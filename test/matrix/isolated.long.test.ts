import { it } from "vitest"
import { type Scenario, stories, tell } from "./isolated.ts"

for (const way of ["runners", "committed runners"] as const) {
  for (const title of Object.keys(stories) as Array<Scenario["title"]>) {
    it(`${title}: ${way}`, () => tell({ title, way }))
  }
}
