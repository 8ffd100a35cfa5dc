/** The small instances of the models. The long tests check the larger ones. */
import { readFileSync } from "node:fs"
import { assert, test } from "vitest"
import { all as mutants } from "../../mutation/all.ts"
import { slow } from "../../setup/slow.ts"
import { founding, pairs, rules, small, updates } from "./instances.ts"
import { check, isMissing } from "./spin.ts"

test.skipIf(isMissing)("with three nodes, there is one host and nothing acknowledged is lost", async () => {
  const { states, trail, violated } = await check(small)
  assert.isNull(violated, trail)
  assert.isAbove(states, 100_000, "the model has stopped taking steps")
})

test.skipIf(isMissing)("three servers never found two clusters", async () => {
  const { states, trail, violated } = await check(founding)
  assert.isNull(violated, trail)
  assert.isAbove(states, 1_000, "the model has stopped taking steps")
})

test.skipIf(isMissing)("three servers lose no move to a deploy", async () => {
  const { states, trail, violated } = await check(updates)
  assert.isNull(violated, trail)
  assert.isAbove(states, 1_000, "the model has stopped taking steps")
})

slow(test.skipIf(isMissing))("three tabs have one sole member at most, and lose nothing that was shown", async () => {
  const { states, trail, violated } = await check(pairs)
  assert.isNull(violated, trail)
  assert.isAbove(states, 1_000, "the model has stopped taking steps")
})

test("every rule of the model has a mutant in the code, and a row in the docs", () => {
  const named = ["majority", "founding", "updates", "pair"].map((model) => readFileSync(`model/${model}.pml`, "utf8"))
    .join()
    .matchAll(
      /rule\(([A-Z_]+)\)/g
    )
  assert.sameMembers([...new Set(Array.from(named, ([, name]) => name!))], Object.keys(rules))
  const docs = readFileSync("docs/architecture/promises.md", "utf8")
  for (const [name, { mutant }] of Object.entries(rules)) {
    assert.include(mutants.map(({ lacks }) => lacks), mutant)
    assert.include(docs, `| \`${name}\``)
  }
})
