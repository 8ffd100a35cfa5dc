/** How the codec encodes individual values and the built-in games' data. */
import { Schema } from "effect"
import { isDeepStrictEqual } from "node:util"
import { assert, describe, it } from "vitest"
import { play } from "../../../bench/computing/Played.ts"
import { BitWriter, readAll, Unreadable } from "../../../src/core/data/codec/Bits.ts"
import { type Codec, compile } from "../../../src/core/data/codec/Codec.ts"
import { games } from "../../../src/entries/games.ts"
import * as Wire from "../../../src/protocol/Wire.ts"
import { GatherView } from "../../../src/showcase/games/gather/Schemas.ts"
import { FastCheck as fc } from "../../setup/chance.ts"

const out = new BitWriter()

const written = <A>(codec: Codec<A>, value: A, base?: A): Uint8Array => {
  out.clear()
  codec.write(out, value, base)
  return out.taken()
}

/** The value after a round trip. */
const through = <A, I>(schema: Schema.Schema<A, I>, value: A, base?: A): A | Unreadable => {
  const codec = compile(schema)
  return readAll(written(codec, value, base), (from) => codec.read(from, base))
}

/** The encoded size in bits. */
const bitsOf = <A, I>(schema: Schema.Schema<A, I>, value: A, base?: A): number => {
  out.clear()
  compile(schema).write(out, value, base)
  return out.at
}

describe("a codec", () => {
  it("preserves every number exactly, except that −0 becomes 0", () => {
    const numbers = [
      NaN,
      Infinity,
      -Infinity,
      2 ** 53,
      2 ** 60 + 2 ** 10,
      -Number.MAX_VALUE,
      Number.MIN_VALUE,
      0.1,
      1 / 3,
      2.5
    ]
    for (const value of numbers) {
      assert.isTrue(Object.is(through(Schema.Number, value), value))
      for (const base of numbers) assert.isTrue(Object.is(through(Schema.Number, value, base), value))
    }
    for (const schema of [Schema.Number, Schema.Int, Schema.Literal(0, 1)] as Array<Schema.Schema<number>>) {
      assert.isTrue(Object.is(through(schema, -0), 0))
      assert.strictEqual(bitsOf(schema, -0, 0), 1)
    }
  })

  it("preserves invalid Unicode, and both long and short strings", () => {
    for (const value of ["", "\0\0", "a\ud800", "\udfff\ud800", "🎲 Zoë", "x".repeat(5_000)]) {
      assert.strictEqual(through(Schema.String, value), value)
    }
  })

  it("treats an undefined field as missing, unless the schema allows undefined", () => {
    const Loose = Schema.Struct({ a: Schema.optional(Schema.Int), b: Schema.Int })
    assert.deepStrictEqual(through(Loose, { a: undefined, b: 1 }), { b: 1 })
    assert.deepStrictEqual(through(Loose, { a: undefined, b: 1 }, { a: 4, b: 1 }), { b: 1 })
    assert.strictEqual(bitsOf(Loose, { a: undefined, b: 1 }, { b: 1 }), 1)
    const Strict = Schema.Struct({ a: Schema.UndefinedOr(Schema.Int) })
    assert.deepStrictEqual(through(Strict, { a: undefined }, { a: 3 }), { a: undefined })
  })

  it("rejects the key __proto__ in both directions, and accepts any other", () => {
    const Scores = Schema.Record({ key: Schema.String, value: Schema.Int })
    const scores = { constructor: 1, toString: 2, "": 3, 7: 4, "07": 5 }
    assert.deepStrictEqual(through(Scores, scores), scores)
    assert.deepStrictEqual(through(Scores, scores, { valueOf: 3 }), scores)
    assert.throws(() => through(Scores, JSON.parse("{\"__proto__\":1}")), TypeError)
    // The same key, with one letter changed in the encoded bytes.
    const bytes = written(compile(Scores), { __prot0__: 1 })
    const codec = compile(Scores)
    const forged = Array.from({ length: bytes.length * 8 }, (_, bit) => {
      const copy = bytes.slice()
      copy[bit >>> 3]! ^= 1 << (bit & 7)
      return readAll(copy, (from) => codec.read(from))
    })
    for (const made of forged) assert.isTrue(made instanceof Unreadable || !Object.hasOwn(made, "__proto__"))
  })

  it("refuses to write what it could not read", () => {
    const wrong: ReadonlyArray<readonly [Schema.Schema.AnyNoContext, unknown]> = [
      [Schema.Int, 0.5],
      [Schema.Int, NaN],
      [Schema.Int.pipe(Schema.between(0, 9)), 10],
      [Schema.Number, "1"],
      [Schema.String, 1],
      [Schema.Literal("a", "b"), "c"],
      [Schema.Struct({ a: Schema.Int }), null],
      [Schema.Array(Schema.Int), {}],
      [Schema.Union(Schema.String, Schema.Int), true]
    ]
    for (const [schema, value] of wrong) assert.throws(() => through(schema, value), TypeError)
  })

  it("limits depth, lengths and zero-bit values when decoding", () => {
    interface Nest {
      readonly inner: Nest | null
    }
    const Nest: Schema.Schema<Nest> = Schema.Struct({ inner: Schema.NullOr(Schema.suspend(() => Nest)) })
    const nested = (depth: number): Nest => depth === 0 ? { inner: null } : { inner: nested(depth - 1) }
    assert.deepStrictEqual(through(Nest, nested(60)), nested(60))
    assert.throws(() => through(Nest, nested(70)), RangeError)
    const ones = compile(Nest)
    assert.instanceOf(readAll(new Uint8Array(1e5).fill(255), (from) => ones.read(from)), Unreadable)
    assert.instanceOf(readAll(new Uint8Array(1e5), (from) => ones.read(from)), Unreadable)

    const Free = Schema.Array(Schema.Array(Schema.Literal("x")))
    const many = Array.from({ length: 50 }, () => Array.from({ length: 50 }, () => "x" as const))
    assert.deepStrictEqual(through(Free, many), many)
    const free = compile(Free)
    fc.assert(fc.property(fc.uint8Array({ maxLength: 40 }), (bytes) => {
      const made = readAll(bytes, (from) => free.read(from))
      if (!(made instanceof Unreadable)) assert.isAtMost(made.flat().length, bytes.length * 8)
    }))
  })

  it("shares unchanged parts with the base", () => {
    const Pair = Schema.Struct({ a: Schema.Array(Schema.Int), b: Schema.Array(Schema.Int) })
    const base = { a: [1], b: [2] }
    const next = through(Pair, { a: [1], b: [3] }, base) as typeof base
    assert.strictEqual(next.a, base.a)
    assert.deepStrictEqual(next.b, [3])
  })

  it("encodes a value shared by several entries once, including for later entries", () => {
    const Seats = Schema.Record({
      key: Schema.String,
      value: Schema.Struct({ name: Schema.String, node: Schema.String })
    })
    const node = "00000000-0000-4000-8000-000000000000"
    const three = { 1: { name: "Ada", node }, 2: { name: "Ben", node }, 3: { name: "Cy", node } }
    const four = { ...three, 7: { name: "Di", node } }
    assert.deepStrictEqual(through(Seats, four, three), four)
    assert.isBelow(bitsOf(Seats, three), 2 * bitsOf(Schema.String, node))
    assert.isBelow(bitsOf(Seats, four, three), 60)
  })

  it("encodes a sliding list by its new items", () => {
    const Log = Schema.Array(Schema.Struct({ text: Schema.String }))
    const base = Array.from({ length: 12 }, (_, at) => ({ text: `what happened as number ${at}` }))
    const next = [...base.slice(2), { text: "new" }]
    assert.deepStrictEqual(through(Log, next, base), next)
    assert.isBelow(bitsOf(Log, next, base), 80)
  })
})

describe("annotations", () => {
  it("fixed: both ends hold the same nearest step, whatever the base", () => {
    const Snapped = Schema.Number.pipe(Schema.between(-1, 0.3)).annotations(
      Wire.fixed({ min: -1, max: 0.3, step: 0.1 })
    )
    const values = fc.double({ min: -1, max: 0.3, noNaN: true })
    fc.assert(fc.property(values, values, (base, value) => {
      const whole = through(Snapped, value) as number
      assert.isAtMost(Math.abs(whole - value), 0.05 + 1e-9)
      assert.strictEqual(through(Snapped, whole), whole)
      // The reader's base is the value that it decoded itself.
      const codec = compile(Snapped)
      const held = through(Snapped, base) as number
      assert.strictEqual(readAll(written(codec, value, base), (from) => codec.read(from, held)), whole)
    }))
    assert.strictEqual(through(Snapped, 0.3), 0.3)
    for (
      const wrong of [{ min: 0, max: 1, step: 0.3 }, { min: 1, max: 0, step: 1 }, { min: 0, max: 1e9, step: 1e-9 }]
    ) {
      assert.throws(() => Wire.fixed(wrong), RangeError)
    }
  })

  it("angle: rounds to the nearest step of a turn, within the field's range", () => {
    const angles = fc.double({ min: -50, max: 50, noNaN: true })
    const Heading = Schema.Number.annotations(Wire.angle(10))
    const Bearing = Schema.Number.pipe(Schema.between(0, 2 * Math.PI)).annotations(Wire.angle(10))
    fc.assert(fc.property(angles, angles, (angle, base) => {
      const held = through(Heading, base) as number
      const [heading, bearing] = [through(Heading, angle, held) as number, through(Bearing, angle) as number]
      for (const told of [heading, bearing]) {
        assert.isAtLeast(Math.cos(told - angle), Math.cos(Math.PI / 1024) - 1e-9)
      }
      assert.isTrue(heading >= -Math.PI && heading < Math.PI && bearing >= 0 && bearing < 2 * Math.PI)
    }))
  })

  it("rare: such fields take one bit together when all are unchanged", () => {
    const names = Array.from({ length: 9 }, (_, at) => `f${at}`)
    const of = (field: Schema.Schema<number>) =>
      Schema.Struct({ x: Schema.Int, ...Object.fromEntries(names.map((name) => [name, field])) })
    const at = (x: number) => ({ x, ...Object.fromEntries(names.map((name) => [name, 1])) })
    assert.strictEqual(
      bitsOf(of(Schema.Int), at(1), at(2)) - bitsOf(of(Schema.Int.annotations(Wire.rare)), at(1), at(2)),
      8
    )
  })
})

describe("a codec's hash", () => {
  const of = <A, I>(schema: Schema.Schema<A, I>): number => compile(schema).hash

  it("is the same for the same encoding, regardless of names and filters", () => {
    const Named = Schema.Struct({ x: Schema.Int }).annotations({ identifier: "Named", description: "…" })
    assert.strictEqual(of(Named), of(Schema.Struct({ x: Schema.Int.pipe(Schema.brand("x")) })))
    assert.strictEqual(
      of(Schema.Int.pipe(Schema.between(0, 7))),
      of(Schema.Int.pipe(Schema.lessThanOrEqualTo(7), Schema.nonNegative()))
    )
  })

  it("differs whenever the encoding differs", () => {
    const all: ReadonlyArray<Schema.Schema.AnyNoContext> = [
      Schema.Int,
      Schema.Number,
      Schema.Int.pipe(Schema.between(0, 7)),
      Schema.Int.pipe(Schema.between(0, 8)),
      Schema.String,
      Schema.Literal("a", "b"),
      Schema.Literal("a", "c"),
      Schema.Literal("1", "2"),
      Schema.Literal(1, 2),
      Schema.Struct({ a: Schema.Int }),
      Schema.Struct({ b: Schema.Int }),
      Schema.Struct({ a: Schema.optional(Schema.Int) }),
      Schema.Struct({ a: Schema.Int.annotations(Wire.rare) }),
      Schema.Struct({ a: Schema.Int, b: Schema.Int }),
      Schema.Struct({ b: Schema.Int, a: Schema.Int }),
      Schema.Tuple(Schema.Int),
      Schema.Array(Schema.Int),
      Schema.Record({ key: Schema.String, value: Schema.Int }),
      Schema.NullOr(Schema.Int),
      Schema.Number.annotations(Wire.fixed({ min: 0, max: 1, step: 0.5 })),
      Schema.Number.annotations(Wire.fixed({ min: 0, max: 1, step: 0.25 })),
      Schema.Number.annotations(Wire.angle(8)),
      Schema.Unknown,
      Schema.Uint8ArrayFromSelf,
      Schema.Date
    ]
    assert.lengthOf(new Set(all.map(of)), all.length)
  })
})

describe("the built-in games", () => {
  for (const [name, game] of Object.entries(games)) {
    it(`${name}: states, views and inputs round-trip against a recent or an old base`, () => {
      const { entries } = play(game, 4, 10)
      const states = entries.map(({ state }) => state.game)
      const inputs = entries.flatMap(({ event }) => event._tag === "tick" ? event.inputs : [])
      for (
        const [schema, values] of [
          [game.State, states],
          [game.View, states.map((state) => game.view(state))],
          [game.Input, inputs.map(([, , input]) => input)]
        ] as const
      ) {
        const codec = compile(schema)
        let held: unknown
        values.forEach((value, at) => {
          const far = values[Math.floor(at / 2)]
          const near = at === 0 ? undefined : values[at - 1]
          held = readAll(written(codec, value, near), (from) => codec.read(from, held))
          const again = readAll(written(codec, value, far), (from) => codec.read(from, far))
          // Node's comparison is ten times faster, but the other one shows the difference.
          for (const got of [held, again]) if (!isDeepStrictEqual(got, value)) assert.deepStrictEqual(got, value)
        })
      }
    })
  }

  it("produce the delta shown in docs/wire.md", () => {
    const still = { scoreboard: {}, gatherables: [], crown: null, phase: { name: "playing" }, round: 1 } as const
    const base: GatherView = {
      ...still,
      players: {
        1: { x: 112.8515625, y: 75.3515625, dx: 1, dy: 0 },
        2: { x: 470.810546875, y: 295.810546875, dx: -1, dy: -1 },
        3: { x: 365, y: 7.5, dx: 0, dy: -1 }
      }
    }
    const next: GatherView = {
      ...still,
      players: {
        1: { x: 115.3515625, y: 75.3515625, dx: 1, dy: 0 },
        2: { x: 469.04296875, y: 294.04296875, dx: -1, dy: -1 },
        3: { x: 365, y: 7.5, dx: 0, dy: 0 }
      }
    }
    assert.strictEqual(Buffer.from(written(compile(GatherView), next, base)).toString("hex"), "1b01a04e4a5c8a02")
  })

  it("Gather takes a tenth of its MessagePack size", () => {
    const states = play(games["gather"]!, 8, 20).entries.map(({ state }) => state.game)
    const codec = compile(GatherView)
    let bytes = 0
    const shown = states.map((state) => games["gather"]!.view(state) as GatherView)
    shown.forEach((view, at) => {
      if (at > 0) bytes += written(codec, view, shown[at - 1]).length
    })
    assert.isBelow(bytes / states.length, 19)
  })
})
