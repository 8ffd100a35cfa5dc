/** The check of what has changed accepts exactly what the full check does. */
// oxlint-disable typescript/no-explicit-any -- The libraries have no types in common.
import * as v from "valibot"
import { assert, describe, it } from "vitest"
import { z } from "zod"
import { changeGuard, exactChangeGuard } from "../../../src/core/data/checks/ChangeValidation.ts"
import { generatedChecks } from "../../../src/core/data/checks/GeneratedCheck.ts"
import { BitWriter } from "../../../src/core/data/codec/Bits.ts"
import { compile } from "../../../src/core/data/codec/Codec.ts"
import { isEqual } from "../../../src/core/data/StateHash.ts"
import { effectSchema } from "../../../src/games/form/Plan.ts"
import { exactGuardOf, guardOf } from "../../../src/protocol/PlainForm.ts"
import { libraries, type Library } from "./libraries.ts"

type Random = (below: number) => number

const seeded = (seed: number): Random => (below) => {
  seed = (Math.imul(seed, 1_664_525) + 1_013_904_223) >>> 0
  return Math.floor(seed / 2 ** 32 * below)
}

const pick = <A>(random: Random, items: ReadonlyArray<A>): A => items[random(items.length)]!

/** A schema, and a maker of values that mostly fit it. */
interface Sample {
  readonly schema: any
  readonly make: () => unknown
}

const weightOf = (value: unknown): number => JSON.stringify(value).length

const scalars = [0, 1, 2.5, -1, 9, 10, "", "a", " a", "b", true, null, [], {}]

/** The kinds that only one library has. Some change their values, and some leave a field optional. */
const specials: Record<string, ReadonlyArray<(inner: any) => any>> = {
  Zod: [
    () => z.int().min(0).lt(10),
    () => z.number().positive().max(9),
    () => z.string().trim(),
    (inner) => inner.optional(),
    (inner) => inner.readonly(),
    (inner) => inner.default(1),
    (inner) => inner.catch(1),
    (inner) => z.xor([inner, z.number()]),
    (inner) => inner.pipe(z.unknown()),
    (inner) => z.intersection(inner, z.unknown())
  ],
  Valibot: [
    () => v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(9)),
    () => v.pipe(v.string(), v.trim()),
    (inner) => v.optional(inner),
    (inner) => v.nullish(inner, 1),
    (inner) => v.fallback(inner, 1),
    (inner) => v.pipe(inner, v.readonly(), v.description("")),
    (inner) => v.lazy(() => inner)
  ]
}

const containers: Record<string, ReadonlyArray<(inner: any) => any>> = {
  Zod: [
    (inner) => z.record(z.enum(["a", "b"]), inner),
    (inner) => z.partialRecord(z.enum(["a", "b"]), inner),
    (inner) => z.record(z.string().max(1), inner),
    (inner) => z.object({ a: inner }).catchall(inner),
    (inner) => z.strictObject({ a: inner, b: inner.optional() })
  ],
  Valibot: [
    (inner) => v.record(v.picklist(["a", "b"]), inner),
    (inner) => v.objectWithRest({ a: inner }, inner),
    (inner) => v.strictObject({ a: inner, b: v.exactOptional(inner) })
  ]
}

const sampleOf = (name: string, library: Library, random: Random, depth: number): Sample => {
  if (depth === 0) {
    return pick<Sample>(random, [
      { schema: library.number, make: () => random(10) },
      { schema: library.string, make: () => pick(random, ["a", "b"]) }
    ])
  }
  const a = sampleOf(name, library, random, depth - 1)
  const b = sampleOf(name, library, random, random(depth))
  const both = (): object => ({ a: a.make(), b: b.make() })
  const many = (): Array<unknown> => Array.from({ length: depth < 3 ? pick(random, [1, 3, 18]) : 2 }, a.make)
  const tagged = (is: string, { schema }: Sample): unknown => library.object({ is: library.literal(is), a: schema })
  const kinds: ReadonlyArray<() => Sample> = [
    () => ({ schema: library.object({ a: a.schema, b: b.schema }), make: both }),
    () => ({ schema: library.open({ a: a.schema }), make: both }),
    () => ({ schema: library.list(a.schema), make: many }),
    () => ({ schema: library.tuple(a.schema, b.schema), make: () => [a.make(), b.make()] }),
    () => ({ schema: library.record(a.schema), make: () => ({ a: a.make(), c: a.make() }) }),
    () => ({ schema: library.nullable(a.schema), make: a.make }),
    () => ({ schema: library.refined(a.schema, (value) => weightOf(value ?? 0) % 7 !== 0), make: a.make }),
    () => ({
      schema: library.union(tagged("a", a), tagged("b", b)),
      make: () => random(2) === 0 ? { is: "a", a: a.make() } : { is: "b", a: b.make() }
    }),
    () => ({
      schema: library.union(library.member({ a: a.schema, b: b.schema }), library.member({ a: b.schema, c: a.schema })),
      make: () => random(2) === 0 ? both() : { a: b.make(), c: a.make() }
    }),
    ...name in specials
      ? [
        () => ({ schema: pick(random, specials[name]!)(a.schema), make: a.make }),
        () => ({ schema: pick(random, containers[name]!)(a.schema), make: () => ({ a: a.make(), b: a.make() }) })
      ]
      : []
  ]
  return pick(random, kinds)()
}

/** Changes one place, and shares the rest. `other` is another value of the schema, whose parts often fit. */
const edited = (random: Random, value: any, other: any): unknown => {
  if (typeof value !== "object" || value === null || random(8) === 0) {
    return random(2) === 0 ? other ?? null : pick(random, scalars)
  }
  const copy = Array.isArray(value) ? [...value] : { ...value }
  const keys = Object.keys(value)
  const key = pick(random, keys)
  const choice = key === undefined ? 0 : random(12)
  if (choice > 2) copy[key] = edited(random, value[key], other?.[key])
  else if (Array.isArray(copy)) copy.splice(random(keys.length), choice, ...choice === 1 ? [] : [copy[0] ?? 1])
  else if (choice === 1) delete copy[key]
  else copy[pick(random, ["a", "b", "c", "is", "constructor"])] = pick(random, [...Object.values(value), "a", "b"])
  return copy
}

/** The library's own verdict, and whether it leaves the value as it is. */
const libraryAccepts = (schema: any, value: unknown): boolean => {
  const result = schema["~standard"].validate(value)
  return result.issues === undefined && isEqual(value, result.value)
}

const generatedCheck = generatedChecks(32)

describe.each(Object.entries<Library>(libraries))("%s", (name, library) => {
  it("accepts exactly what the full check does", () => {
    const verdicts = { accepted: 0, refused: 0 }
    for (let seed = 1; seed <= (name in specials ? 400 : 100); seed++) {
      const random = seeded(seed * 7_919)
      const { make, schema } = sampleOf(name, library, random, 1 + seed % 4)
      const State = effectSchema(schema)!
      const isValid = name === "Effect" ? guardOf(State.ast) : (value: unknown) => libraryAccepts(schema, value)
      const isExact = exactGuardOf(State.ast)
      let before: unknown
      for (let step = 0; step < 40; step++) {
        const value = before === undefined ? make() : edited(random, before, make())
        const expected = isValid(value)
        const where = `seed ${seed}, step ${step}`
        assert.equal(changeGuard(State)(value, before), expected, where)
        assert.equal(guardOf(State.ast)(value), expected, where)
        assert(expected || Number.isNaN(generatedCheck(State)(value, before)), where)
        const exactBefore = before !== undefined && isExact(before) ? before : undefined
        assert.equal(exactChangeGuard(State)(value, exactBefore), isExact(value), where)
        verdicts[expected ? "accepted" : "refused"]++
        if (expected) before = value
      }
    }
    assert.isAbove(Math.min(verdicts.accepted, verdicts.refused), 1_000)
  }, 60_000)

  it("checks the changed object and the refinements above it, or everything if it cannot look into the library", () => {
    const seen: Array<string> = []
    const noting = (label: string, schema: unknown): any => library.refined(schema, () => seen.push(label) > 0)
    const units = noting("list", library.list(noting("unit", library.object({ x: library.number }))))
    const State = effectSchema(
      noting("state", library.object({ units, far: noting("far", library.list(library.number)) }))
    )!
    const before = { units: Array.from({ length: 50 }, (_, x) => ({ x })), far: [] }
    const next = (): object => ({ ...before, units: before.units.map((unit, at) => at === 20 ? { x: -1 } : unit) })
    for (
      const accepts of [() => changeGuard(State)(next(), before), () => generatedCheck(State)(next(), before) >= 0]
    ) {
      seen.length = 0
      assert.isTrue(accepts())
      if (name === "ArkType") assert.lengthOf(seen, 53)
      else assert.deepEqual(seen, ["unit", "list", "state"])
    }
  })
})

it("a refinement that sorts its value does not change the state", () => {
  const State = z.object({ list: z.array(z.int()).refine((list) => list.sort().length > 0) })
  const value = { list: [2, 1] }
  assert.isFalse(changeGuard(effectSchema(State)!)(value, undefined))
  assert.deepEqual(value.list, [2, 1])
})

it("a packed view cannot carry a field that was added to an object after its check", () => {
  const View = effectSchema(z.object({ card: z.object({ up: z.boolean() }) }))!
  const codec = compile(View, { isView: true })
  codec.write(new BitWriter(), { card: { up: false } })
  assert.throws(() => codec.write(new BitWriter(), { card: { up: false, secret: 1 } }))
})
