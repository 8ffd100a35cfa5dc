/** The small instance of the majority protocol's model. The long tests check the larger ones. */
import { readFileSync } from "node:fs"
import { assert, test } from "vitest"
import { mutants } from "../simulation/mutants/mutants.ts"
import { rules, small } from "./instances.ts"
import { check, isMissing } from "./spin.ts"

test.skipIf(isMissing)("with three nodes, there is one host and nothing acknowledged is lost", async () => {
  const { states, trail, violated } = await check(small)
  assert.isNull(violated, trail)
  assert.isAbove(states, 100_000, "the model has stopped taking steps")
})

test("every rule of the model has a mutant in the code, and a row in the docs", () => {
  const named = readFileSync("model/majority.pml", "utf8").matchAll(/rule\(([A-Z_]+)\)/g)
  assert.sameMembers([...new Set(Array.from(named, ([, name]) => name!))], Object.keys(rules))
  const docs = readFileSync("docs/architecture/promises.md", "utf8")
  for (const [name, { mutant }] of Object.entries(rules)) {
    assert.include(mutants.map(({ lacks }) => lacks), mutant)
    assert.include(docs, `| \`${name}\``)
  }
})
