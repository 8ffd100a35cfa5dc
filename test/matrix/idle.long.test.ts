import { it } from "vitest"
import { run, scenarios } from "./idle.ts"
import * as Audited from "./stories.ts"

for (const scenario of scenarios("long")) it(`${scenario.title}: ${scenario.way}`, () => run(scenario))

for (const title of Audited.titles) {
  const rules = { ...Audited.stories[title].rules, step: undefined }
  for (const way of Audited.waysOf(title)) {
    it(`without step, ${title}: ${way}`, () => Audited.run({ title, way }, { rules }))
  }
}
