/** A check of only the changes must agree with a check of the whole value. */
import { Arbitrary, Schema } from "effect"
import { assert, it } from "vitest"
import { changeGuard, exactChangeGuard } from "../../../../src/core/data/checks/ChangeValidation.ts"
import { exactGuard } from "../../../../src/protocol/Validation.ts"
import { fc } from "../../../setup/chance.ts"

const Small = Schema.Int.pipe(Schema.between(0, 3))
const Word = Schema.Literal("a", "b")
const Tree: Schema.Schema<unknown> = Schema.NullOr(Schema.Struct({ x: Small, y: Schema.suspend(() => Tree) })) as never

const schemas: Record<string, Schema.Schema.AnyNoContext> = {
  "a tagged union": Schema.Union(
    Schema.Struct({ x: Schema.Literal("a"), y: Small }),
    Schema.Struct({ x: Schema.Literal("b"), y: Word })
  ),
  "a union without tags": Schema.Union(Schema.Struct({ x: Small, y: Small }), Schema.Struct({ x: Word, y: Word })),
  "lists": Schema.Array(Schema.Tuple(Small, Schema.optionalElement(Word))).pipe(Schema.maxItems(2)),
  "a record": Schema.Record({
    key: Schema.Literal("x", "y"),
    value: Schema.Record({ key: Schema.Lowercased, value: Small })
  }),
  "a filter across fields": Schema.Struct({ x: Small, y: Schema.optionalWith(Small, { exact: true }) }).pipe(
    Schema.filter(({ x, y }) => x !== y)
  ),
  "a recursive struct": Tree
}

/** Replaces or removes one part, and shares the rest. */
const changed = (value: unknown, [step, ...path]: ReadonlyArray<number>, part: unknown): unknown => {
  if (step === undefined || typeof value !== "object" || value === null) return part
  if (Array.isArray(value)) {
    return [...value.slice(0, step), changed(value[step], path, part), ...value.slice(step + 1)].filter((one) =>
      one !== undefined
    )
  }
  const { ["xyZ"[step]!]: old, ...rest } = value as Record<string, unknown>
  const next = changed(old, path, part)
  return next === undefined ? rest : { ...rest, ["xyZ"[step]!]: next }
}

it.each(Object.entries(schemas))("%s", async (_, schema) => {
  const [check, is, isExactly] = [changeGuard(schema), Schema.is(schema), exactGuard(schema)]
  const parts = fc.constantFrom<unknown>(0, 1, 9, 0.5, "a", "b", null, undefined, [], [1], {}, { x: 1, y: null })
  await fc.assert(
    fc.property(Arbitrary.make(schema), fc.array(fc.nat(2), { maxLength: 3 }), parts, (before, path, part) => {
      const value = changed(before, path, part) ?? null
      assert.equal(check(value, before), is(value))
      if (isExactly(before)) assert.equal(exactChangeGuard(schema)(value, before, new Map()), isExactly(value))
    }),
    { numRuns: 1_000 }
  )
})

it("does not look at what has stayed the same", () => {
  let looks = 0
  const check = changeGuard(Schema.Array(Schema.Struct({ x: Schema.Number.pipe(Schema.filter(() => ++looks > 0)) })))
  const before = Array.from({ length: 100 }, (_, x) => ({ x }))
  assert.isTrue(check(before.with(7, { x: -1 }), before))
  assert.equal(looks, 1)
})
