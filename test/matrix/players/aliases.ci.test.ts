import { expect, it } from "vitest"
import { hooksProblem } from "../../../src/layers/node/StartChecks.ts"
import { aliasStories } from "./aliasStories.ts"
import { Doubles } from "./game.ts"
import { Letters } from "./person.ts"

for (const [title, tell] of Object.entries(aliasStories)) it(title, tell)

it("refuses to start without mergeSaved, and warns of what adding adds", () => {
  const hooks = { guests: true, onAuth: () => ({ id: "ada" }) }
  expect(hooksProblem(Doubles, hooks)).toMatch(/mergeSaved: .*for free/)
  expect([hooksProblem(Letters, hooks), hooksProblem(Doubles, { guests: true })]).toEqual([null, null])
})
