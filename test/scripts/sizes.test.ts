import { assert, it } from "vitest"
import { compare } from "../../scripts/sizes/compare.js"

it("a size may shrink, or grow by up to a tenth", () => {
  const { problems, report } = compare({ a: 1_000, b: 1_000, c: 1_000 }, { a: 1, b: 1_100, c: 1_101 })
  assert.deepEqual(problems, [`"c" has grown by more than a tenth, from 1000 to 1101.`])
  assert.match(report, /^b +1,000 +1,100 +\+10\.0%$/m)
})

it("a size cannot escape the check by lacking a figure or a measurement", () => {
  assert.sameMembers(
    [...compare({ gone: 1, empty: 1 }, { added: 1, empty: 0 }).problems],
    [
      `"added" has no recorded figure.`,
      `"gone" is recorded, but was not measured.`,
      `"empty" is recorded, but was not measured.`
    ]
  )
})
