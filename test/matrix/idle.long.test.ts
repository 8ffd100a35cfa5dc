import { it } from "vitest"
import { run, scenarios, tickingWays } from "./idle.ts"
import * as Audited from "./stories.ts"

for (const scenario of scenarios("long")) it(`${scenario.title}: ${scenario.way}`, () => run(scenario))

for (const title of Audited.titles) {
  const rules = { ...Audited.stories[title].rules, step: undefined as never }
  for (const way of Audited.waysOf(title).filter((one) => tickingWays.includes(one))) {
    it(`without step, ${title}: ${way}`, () => Audited.run({ title, way }, { rules }))
  }
}
