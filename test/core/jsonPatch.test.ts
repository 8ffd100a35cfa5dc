import { FastCheck as fc } from "effect"
import { applyPatch } from "rfc6902"
import { assert, it } from "vitest"
import { jsonPatch } from "../../src/core/data/JsonPatch.ts"
import { toJson } from "../../src/protocol/PlainData.ts"

const { value } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(null, 0, 1, "", "a", true),
    fc.uint8Array({ maxLength: 2, max: 1 }),
    fc.array(tie("value"), { maxLength: 4 }),
    fc.dictionary(fc.constantFrom("a", "", "~1", "a/b", "$bytes", "0", "-"), tie("value"), { noNullPrototype: true })
  )
}))

const json = (given: unknown) => JSON.parse(toJson(given))

it("leads from the JSON of one value to that of any other", () => {
  fc.assert(
    fc.property(value, value, (before, after) => {
      const document = json({ view: before })
      assert.isEmpty(applyPatch(document, json(jsonPatch({ view: before }, { view: after }))).filter(Boolean))
      assert.deepEqual(document, json({ view: after }))
    }),
    { numRuns: 3_000, seed: 1 }
  )
})

it("spends one operation on an entry that is inserted or removed", () => {
  const list = Array.from({ length: 50 }, (_, id) => ({ id }))
  assert.deepEqual(jsonPatch(list, list.toSpliced(7, 1)), [{ op: "remove", path: "/7" }])
  assert.deepEqual(jsonPatch(list, [{ id: -1 }, ...list]), [{ op: "add", path: "/0", value: { id: -1 } }])
  assert.isEmpty(jsonPatch(list, structuredClone(list)))
})
