/** Laws for every schema: values round-trip against any base, and arbitrary bytes are harmless. */
import { Arbitrary, Schema } from "effect"
import { inspect, isDeepStrictEqual } from "node:util"
import { assert, beforeEach, describe, it, vi } from "vitest"
import { type BitReader, BitWriter, readAs, Unreadable } from "../../../src/core/data/codec/Bits.ts"
import { type Codec, compile } from "../../../src/core/data/codec/Codec.ts"
import { FastCheck as fc } from "../../setup/chance.ts"
import { soaked } from "../../setup/soak.ts"
import { anySchema, isOrdinary, normal } from "./schemas.ts"

const out = new BitWriter()

const written = <A>(codec: Codec<A>, value: A, base?: A): Uint8Array => {
  out.clear()
  codec.write(out, value, base)
  return out.taken()
}

const read = <A>(codec: Codec<A>, bytes: Uint8Array, base?: A): A | Unreadable =>
  readAs(out.encoding, bytes, (from: BitReader) => codec.read(from, base))

/** A schema, and values of it. */
const cases = anySchema.chain((schema) =>
  fc.record({
    schema: fc.constant(schema),
    values: fc.array(Arbitrary.make(schema).filter(isOrdinary), { minLength: 2, maxLength: 4 }),
    noise: fc.uint8Array({ maxLength: 60 }),
    at: fc.nat()
  })
)

describe.each(["stored", "edits"] as const)("a codec of any schema, in the encoding %s", (encoding) => {
  beforeEach(() => {
    out.encoding = encoding
  })

  it("round-trips values with or without a base, and reports whether they changed", () => {
    fc.assert(
      fc.property(cases, ({ schema, values }) => {
        const codec = compile(schema)
        let held: unknown
        for (const [at, value] of values.entries()) {
          const whole = read(codec, written(codec, value))
          assert.deepStrictEqual(normal(whole), normal(value))
          const base = at === 0 ? value : values[at - 1]
          out.clear()
          const differs = codec.write(out, value, base)
          assert.strictEqual(differs, !isDeepStrictEqual(normal(value), normal(base)))
          if (!differs) assert.strictEqual(out.at, 1)
          held = read(codec, out.taken(), at === 0 ? whole : held)
          assert.deepStrictEqual(normal(held), normal(value))
        }
      }),
      { numRuns: soaked(150, 1_500) }
    )
  })

  it("writes the same deltas where generated code is forbidden", () => {
    fc.assert(
      fc.property(cases, ({ schema, values: [base, value] }) => {
        const generated = written(compile(schema), value, base)
        vi.stubGlobal("Function", function() {
          throw new EvalError("forbidden")
        })
        try {
          assert.deepStrictEqual(written(compile(schema), value, base), generated)
        } finally {
          vi.unstubAllGlobals()
        }
      }),
      { numRuns: soaked(150, 1_500) }
    )
  })

  it("does not take a date or bytes for a record that precedes them in a union", () => {
    const record = Schema.Record({ key: Schema.String, value: Schema.Int })
    const members: Array<Schema.Schema.AnyNoContext> = [record, Schema.DateFromNumber, Schema.Uint8ArrayFromSelf]
    const places: Array<[(schema: Schema.Schema.AnyNoContext) => Schema.Schema.AnyNoContext, (value) => unknown]> = [
      [(schema) => schema, (value) => value],
      [(value) => Schema.TaggedStruct("same", { value }), (value) => ({ _tag: "same", value })],
      [(schema) => Schema.Array(Schema.UndefinedOr(schema)), (value) => [value]],
      [(value) => Schema.Record({ key: Schema.String, value: Schema.Tuple(value) }), (value) => ({ a: [value] })]
    ]
    for (const [schemaAround, around] of places) {
      const codec = compile(Schema.Union(...members.map(schemaAround)))
      for (const value of [{}, new Date(0), Uint8Array.of(1)].map(around)) {
        assert.deepStrictEqual(read(codec, written(codec, value)), value)
      }
    }
  })

  it("sends a change to a number that is not finite inside a class", () => {
    class Reach extends Schema.Class<Reach>("Reach")({ x: Schema.Number }) {}
    const [codec, base] = [compile(Reach), new Reach({ x: 0 })]
    for (const x of [Infinity, -Infinity, NaN]) {
      assert.deepStrictEqual(read(codec, written(codec, new Reach({ x }), base), base), new Reach({ x }))
      assert.isFalse(codec.write(out, new Reach({ x }), new Reach({ x })))
    }
  })

  it("decodes arbitrary bytes into a valid value, or reports an error", () => {
    fc.assert(
      fc.property(cases, ({ at, noise, schema, values: [base, value] }) => {
        const codec = compile(schema)
        const is = Schema.is(schema)
        const whole = written(codec, value)
        const changed = written(codec, value, base)
        const mutant = (bytes: Uint8Array) =>
          bytes.map((byte, i) => i === at % bytes.length ? byte ^ (1 + at % 255) : byte)
        for (
          const [bytes, from] of [
            [noise, undefined],
            [noise, base],
            [mutant(whole), undefined],
            [mutant(changed), base],
            [whole.subarray(0, at % whole.length), undefined]
          ] as const
        ) {
          const made = read(codec, bytes, from)
          if (!(made instanceof Unreadable || is(made))) assert.fail(inspect(made))
        }
      }),
      { numRuns: soaked(150, 1_500) }
    )
  })
})
