/** The generated checks may doubt a good state or view, but must never confirm a bad one or underestimate its size. */
import { Arbitrary, Schema } from "effect"
import { assert, it, onTestFinished, vi } from "vitest"
import { generatedChecks } from "../../../../src/core/data/checks/GeneratedCheck.ts"
import { generatedViewCheck } from "../../../../src/core/data/checks/GeneratedViewCheck.ts"
import { fitsExactly } from "../../../../src/core/data/ClientValues.ts"
import { weightOf } from "../../../../src/core/data/codec/Weight.ts"
import { findNotPlain } from "../../../../src/core/data/Plain.ts"
import { games } from "../../../../src/entries/games.ts"
import { encodeBody } from "../../../../src/protocol/Frame.ts"
import { stateGuard } from "../../../../src/protocol/Validation.ts"
import { history } from "../../../../src/tools/simulation/BotMatch.ts"
import { fc } from "../../../setup/chance.ts"

const depthMax = 60
const checkOf = generatedChecks(depthMax)

const Small = Schema.Int.pipe(Schema.between(0, 3))
const Word = Schema.Literal("a", "b")
const Point = Schema.Struct({ x: Small, y: Schema.optional(Word) })
const Tree: Schema.Schema<unknown> = Schema.NullOr(Schema.Struct({ x: Small, y: Schema.suspend(() => Tree) })) as never

const schemas: Record<string, Schema.Schema.AnyNoContext> = {
  "scalars": Schema.Struct({ x: Schema.NullOr(Small), y: Schema.Union(Schema.Boolean, Schema.Literal(9)) }),
  "optional fields": Schema.Struct({ x: Schema.optional(Point), y: Schema.UndefinedOr(Schema.NullOr(Point)) }),
  "a tagged union": Schema.Union(
    Schema.Struct({ x: Schema.Literal("a"), y: Small }),
    Schema.Struct({ x: Schema.Literal("b"), y: Word })
  ),
  "a union without tags": Schema.Union(Schema.Struct({ x: Small, y: Small }), Schema.Struct({ x: Word, y: Word })),
  "a short list": Schema.Array(Schema.Array(Point).pipe(Schema.maxItems(2))).pipe(Schema.maxItems(3)),
  "a list that becomes long": Schema.Array(Schema.Struct({ x: Small })).pipe(Schema.minItems(15), Schema.maxItems(17)),
  "a record": Schema.Record({
    key: Schema.Literal("x", "y"),
    value: Schema.Record({ key: Schema.Lowercased, value: Point })
  }),
  "a filter across fields": Schema.Struct({ x: Small, y: Small }).pipe(Schema.filter(({ x, y }) => x !== y)),
  "a recursive struct": Tree,
  "anything": Schema.Struct({
    x: Schema.Unknown.annotations({ arbitrary: () => (fc) => fc.constantFrom(1, [1], { x: "a" }) }),
    y: Schema.String
  }),
  "awkward names": Schema.Struct({ x: Schema.Struct({ "\"]`${x}\n": Small }), y: Schema.Struct({ valueOf: Small }) })
}

class Instance {
  x = 1
}

const scalars = [0, 1, 9, 0.5, NaN, 1n, true, "a", "b", "a long text", null, undefined]
const lists = [[], [1], [undefined], [{ x: 1 }]]
const records = [{}, { x: 1 }, { x: 9 }, { x: 1, y: null }, { x: 1, y: undefined }, { x: 1, Z: 1n }]
const others = [() => 1, new Uint8Array(20), new Map(), new Instance(), JSON.parse(`{ "__proto__": { "x": 1 } }`)]
const parts = fc.constantFrom<unknown>(...scalars, ...lists, ...records, ...others)

/** Replaces, adds or removes one part, and shares the rest. */
const changed = (value: unknown, [step, ...path]: ReadonlyArray<number>, part: unknown): unknown => {
  if (step === undefined || typeof value !== "object" || value === null) return part
  if (Array.isArray(value)) return value.toSpliced(step, step % 2, changed(value[step], path, part))
  const key = [...Object.keys(value), "x", "y", "Z"][step]!
  const { [key]: old, ...rest } = value as Record<string, unknown>
  const next = changed(old, path, part)
  return next === undefined ? rest : { ...rest, [key]: next }
}

const sizeOf = (value: unknown): number => encodeBody(value, "msgpack").length

it.each(Object.entries(schemas))("%s", async (_, schema) => {
  const is = stateGuard(schema)
  const isGood = (value: unknown): boolean => findNotPlain(value, depthMax) === null && is(value)
  const paths = fc.array(fc.nat(2), { maxLength: 4 })
  let confirmed = 0
  await fc.assert(
    fc.property(
      Arbitrary.make(schema).map((value) => JSON.parse(JSON.stringify(value))).filter(isGood),
      paths,
      parts,
      (before, path, part) => {
        const value = changed(before, path, part)
        for (const known of [before, undefined]) {
          const growth = checkOf(schema)(value, known)
          if (Number.isNaN(growth)) continue
          confirmed++
          assert.isTrue(isGood(value))
          assert.isAtLeast(growth, sizeOf(value) - (known === undefined ? 0 : sizeOf(known)))
        }
      }
    ),
    { numRuns: 1_000 }
  )
  assert.isAbove(confirmed, 0)
})

it.each(Object.entries(schemas))("a view with %s", async (_, schema) => {
  const views = Arbitrary.make(schema).map((value) => JSON.parse(JSON.stringify(value)))
  let confirmed = 0
  await fc.assert(
    fc.property(views, fc.array(fc.nat(2), { maxLength: 4 }), parts, (before, path, part) => {
      for (const view of [before, changed(before, path, part)]) {
        const weight = generatedViewCheck(schema)(view)
        if (Number.isNaN(weight)) continue
        confirmed++
        assert.isTrue(fitsExactly(schema, view))
        assert.strictEqual(weight, weightOf(view))
      }
    }),
    { numRuns: 1_000 }
  )
  assert.isAbove(confirmed, 0)
})

it.each(["gather", "pong"])("confirms each tick of %s", (name) => {
  const game = games[name]!
  for (const { before, state } of history(game, 2, 300)) {
    if (before.game !== null) assert.isNotNaN(checkOf(game.State)(state.game, before.game))
    assert.isNotNaN(generatedViewCheck(game.View)(game.view(state.game)))
  }
})

it("does not confirm a value that is nested too deeply", () => {
  const Lists = Schema.Array(Schema.Array(Schema.Array(Small)))
  assert.deepEqual([2, 3].map((depth) => Number.isNaN(generatedChecks(depth)(Lists)([[[1]]], undefined))), [
    true,
    false
  ])
})

it("confirms nothing where generated code is forbidden", () => {
  onTestFinished(() => void vi.unstubAllGlobals())
  vi.stubGlobal("Function", function() {
    throw new EvalError("Code generation from strings disallowed for this context")
  })
  assert.isNaN(generatedChecks(depthMax)(Point)({ x: 1 }, undefined))
  assert.isNaN(generatedViewCheck(Schema.Struct({ x: Small }))({ x: 1 }))
})
