import { JSONSchema, Schema } from "effect"
import { expect, test } from "vitest"
import { fits, initialOf, type JsonSchema, titleOf, variantsOf } from "../../../src/tools/inspector/forms/JsonSchema.ts"
import { warningOf } from "../../../src/tools/inspector/pages/Warnings.ts"
import { type Branch, childrenOf, idOf } from "../../../src/tools/inspector/values/Branches.ts"
import { preview } from "../../../src/tools/inspector/values/Text.ts"

test.each([0, 100, 101, 10_001, 10_101, 20_000])(
  "a tree reaches each of %i items once, 100 rows at a time",
  (length) => {
    const value = Array.from({ length }, (_, at) => at)
    const below = (branch: Branch): Array<Branch> => childrenOf(branch).flatMap((child) => [child, ...below(child)])
    const root = { path: [], label: "", value }
    const rows = below(root)
    expect(rows.filter(({ range }) => range === undefined).map((row) => row.value)).toEqual(value)
    expect(new Set(rows.map(idOf)).size).toBe(rows.length)
    expect([root, ...rows].filter((row) => childrenOf(row).length > 100).map(idOf)).toEqual([])
  }
)

test("a preview stays short for long, wide and deep values", () => {
  const wide = Array.from({ length: 20_000 }, () => ({ text: "x".repeat(500) }))
  for (const value of [wide, { ...wide }, wide.reduce<unknown>((inner) => [inner], [])]) {
    expect(preview(value).length).toBeLessThan(150)
  }
  expect(preview({ a: [1, null], b: "c" })).toBe(`{a: [1, null], b: "c"}`)
})

test("each member of a union starts as a valid value that only it fits", () => {
  const Action = Schema.Union(
    Schema.TaggedStruct("move", {
      to: Schema.Tuple(Schema.Int, Schema.Int),
      by: Schema.Int.pipe(Schema.between(2, 6))
    }),
    Schema.Struct({ type: Schema.Literal("bid"), cards: Schema.NonEmptyArray(Schema.Literal("A", "K")) }),
    Schema.Struct({ say: Schema.NullOr(Schema.String), isLoud: Schema.optional(Schema.Boolean) }),
    Schema.Literal("pass", "fold")
  )
  const schema = JSONSchema.make(Action) as JsonSchema
  const variants = variantsOf(schema, schema.$defs!)
  expect(variants.map(titleOf)).toEqual(["move", "bid", "say, isLoud", "pass | fold"])
  for (const variant of variants) {
    const value = Schema.decodeUnknownSync(Action)(initialOf(variant, schema.$defs!))
    expect(variants.filter((one) => fits(one, value))).toEqual([variant])
  }
})

test("only calls that destroy something need confirmation", () => {
  for (const call of ["remove", "end", "delete", "erase"]) expect(warningOf(call, { dryRun: false })).not.toBeNull()
  expect(warningOf("resume", { state: null })).not.toBeNull()
  expect([warningOf("resume", {}), warningOf("erase", { dryRun: true }), warningOf("read", {})]).toEqual([
    null,
    null,
    null
  ])
})
