import { Schema } from "effect"
import { expect, it } from "vitest"
import { BitWriter, readAll } from "../../src/core/data/codec/Bits.ts"
import { compile } from "../../src/core/data/codec/Codec.ts"
import { apply, diff, isPatch } from "../../src/core/data/Delta.ts"
import * as Random from "../../src/core/data/Random.ts"

const keys = [..."abcdefghijklmnopqrstuvwxyz", "1", "7", "30", "01", "4294967294", "4294967295"]

function* versions(seed: number) {
  const random = Random.source(seed)
  const share = random()
  for (let count = 0; count < 20; count++) {
    const some = keys.filter(() => random() < share + 0.1)
    const moved = some.splice(random() * some.length, random() * 3)
    some.splice(random() * some.length, 0, ...moved)
    yield [Object.fromEntries(some.map((key) => [key, +(random() < 0.1)]))]
  }
}

const Records = Schema.Array(Schema.Record({ key: Schema.String, value: Schema.Int }))

it.each([["a record", Records], ["unknown data", Schema.Unknown]])(
  "the view of %s keeps the order of keys",
  (_, schema) => {
    const codec = compile(schema as Schema.Schema<unknown>, { isView: true })
    for (let seed = 0; seed < 100; seed++) {
      let base: unknown
      let held: unknown
      for (const view of versions(seed)) {
        const out = Object.assign(new BitWriter(), { encoding: "edits" as const })
        codec.write(out, view, base)
        held = readAll(out.taken(), (from) => codec.read(Object.assign(from, { encoding: "edits" }), held))
        base = view
        expect(JSON.stringify(held)).toBe(JSON.stringify(view))
      }
    }
  }
)

it("a patch moves keys in runs, and only if it must", () => {
  expect(diff({ a: 1, b: 2, c: 3 }, { b: 2, c: 3, a: 1 }, "edits")).toEqual(["o", [1, 2, 0, 1], {}])
  expect(diff({ 1: 1, 3: 1, a: 1 }, { 1: 1, 2: 1, 3: 1, a: 1, b: 1 }, "edits")).toEqual({ 2: 1, b: 1 })
  expect(diff({ a: 1, b: 2 }, { b: 2, a: 1 })).toEqual({})
  expect(() => apply({ a: 1 }, ["o", [0, 1, 0, 1], {}])).toThrow("invalid run")
  expect([["o", [1], {}], ["o", [-1, 1], {}], ["o", [], ["o", [], {}]], ["o", []]].some((patch) => isPatch(patch)))
    .toBe(false)
})
