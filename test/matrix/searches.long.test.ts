import { it } from "vitest"
import { crowd } from "./searches/crowd.ts"
import { scenariosOf, stories } from "./searches/stories.ts"

for (const { title, way } of (["servers", "committed", "committed runners"] as const).flatMap(scenariosOf)) {
  it(`${title}: ${way}`, () => stories[title](way))
}

for (let seed = 1; seed <= 200; seed++) {
  it(`a crowd leaves one waiting room for each set of options: seed ${seed}`, () => crowd(seed))
}
