import { it } from "vitest"
import { seedsOr } from "../setup/soak.ts"
import { crowd } from "./searches/crowd.ts"
import { scenariosOf, stories } from "./searches/stories.ts"

for (const { title, way } of scenariosOf("runners")) {
  it(`${title}: ${way}`, () => stories[title](way))
}

it.each(seedsOr([1, 2, 3], 20))(
  "a crowd leaves one waiting room for each set of options: seed %s",
  (seed) => crowd(seed)
)
