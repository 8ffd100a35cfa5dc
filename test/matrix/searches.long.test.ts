import { it } from "vitest"
import { scenariosOf, stories } from "./searches/stories.ts"

for (const { title, way } of (["peers", "committed", "committed runners"] as const).flatMap(scenariosOf)) {
  it(`${title}: ${way}`, () => stories[title](way))
}
