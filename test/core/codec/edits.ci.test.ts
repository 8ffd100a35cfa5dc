/** In the encoding `edits`, a difference costs about what has changed, and always decodes to the same value. */
import { Schema } from "effect"
import { deepStrictEqual } from "node:assert"
import { assert, describe, it } from "vitest"
import { BitWriter, Unreadable } from "../../../src/core/data/codec/Bits.ts"
import { compile } from "../../../src/core/data/codec/Codec.ts"
import { apply, isPatch, PatchMisfit } from "../../../src/core/data/Delta.ts"
import { sourcesOf } from "../../../src/core/data/edits/Lists.ts"
import { fc, testSeed } from "../../setup/chance.ts"
import { soaked } from "../../setup/soak.ts"
import { type Carrier, carriers } from "./carriers.ts"
import { rules } from "./rules.ts"
import { type Kind, kinds, large, rollOf, small, world } from "./worlds.ts"

const listOf = ({ make }: Kind, length: number) => {
  const roll = rollOf(7)
  return Array.from({ length }, () => make(roll))
}

/** The size of a difference, which must decode to `next`. */
const bytesOf = ({ read, write }: Carrier, next: unknown, base: unknown): number => {
  const bytes = write(next, base)
  deepStrictEqual(read(bytes, base), next)
  return bytes.length
}

describe.each(["shared", "private", "exact", "patch"] as const)("edits (%s)", (name) => {
  const carrierOf = carriers[name]
  const editBytesMax = name === "patch" ? 70 : 24

  it("decode to the same value in any sequence, also after lost messages", async () => {
    const { read, write } = carrierOf(world.Entry)
    await fc.assert(
      fc.property(fc.integer(), fc.array(fc.boolean(), { minLength: 6 }), (seed, losses) => {
        const roll = rollOf(seed)
        let value = world.make(roll)
        let base: unknown
        let held: unknown
        for (const isLost of losses) {
          value = world.change(value, roll)
          const decoded = read(write(value, base), held)
          deepStrictEqual(decoded, value)
          if (name === "exact") assert.equal(JSON.stringify(decoded), JSON.stringify(value))
          if (!isLost) [base, held] = [value, decoded]
        }
      }),
      { numRuns: soaked(10, 150) }
    )
  })

  it.each(["things", "particles", "rows", "numbers", "tiles", "flags", "words"] as const)(
    "of %s take a few bytes each",
    (title) => {
      const [kind, roll] = [kinds[title], rollOf(1)]
      const [carrier, base] = [carrierOf(Schema.Array(kind.Entry)), listOf(kind, 2_000)]
      for (const [edit, edited] of Object.entries(small)) {
        assert.isAtMost(
          bytesOf(carrier, edited(base, roll, kind), base),
          editBytesMax * (edit === "moveBlock" ? 3 : 1),
          edit
        )
      }
    }
  )

  it.each(["things", "units", "particles", "numbers"] as const)(
    "are found among %s that are all copied or changed",
    (title) => {
      const [kind, roll] = [kinds[title], rollOf(1)]
      const [carrier, base] = [carrierOf(Schema.Array(kind.Entry)), listOf(kind, 1_000)]
      for (const changed of [large.copy(base), large.changeSome(base, roll, kind), large.changeAll(base, roll, kind)]) {
        let next = changed
        for (let round = 0; round < 10; round++) next = small.insert(small.remove(next, roll), roll, kind)
        assert.isAtMost(bytesOf(carrier, next, base), bytesOf(carrier, changed, base) + 20 * editBytesMax)
      }
    }
  )

  it("sort a list for an index per entry, and keep the identity of its objects", () => {
    for (const kind of [kinds.things, kinds.particles]) {
      for (const schema of [Schema.Array(kind.Entry), Schema.NonEmptyArray(kind.Entry), Schema.Unknown]) {
        const [{ read, write }, base] = [carrierOf(schema), listOf(kind, 500)]
        const next = large.shuffle(base, rollOf(1))
        const bytes = write(large.copy(next), base)
        assert.isBelow(bytes.length, 4 * base.length)
        assert.sameOrderedMembers(read(bytes, base), next)
      }
    }
  })

  it("of a record take a few bytes each, and keep the other entries", () => {
    const carrier = carrierOf(Schema.Record({ key: Schema.String, value: kinds.particles.Entry }))
    for (const prefix of ["", "thing "]) {
      const pairs = listOf(kinds.particles, 1_000).map((entry, at) => [`${prefix}${at}`, entry])
      const base = Object.fromEntries(pairs)
      const pair: Kind = {
        ...kinds.particles,
        make: () => ["new", { x: 1, y: 2 }],
        change: ([key]) => [key, { x: 1, y: 2 }]
      }
      for (const edited of [small.insert, small.remove, small.change, small.move, small.swapWithLast]) {
        const next = Object.fromEntries(edited(pairs, rollOf(1), pair) as never)
        assert.isAtMost(bytesOf(carrier, next, base), editBytesMax)
        assert.strictEqual(carrier.read(carrier.write(next, base), base)[`${prefix}3`], base[`${prefix}3`])
      }
    }
  })

  it("of bytes take a few bytes each, also if the rest has shifted", () => {
    for (
      const [schema, kind] of [[Schema.Uint8ArrayFromSelf, kinds.numbers], [Schema.Uint8Array, kinds.tiles]] as const
    ) {
      const base = listOf(kind, 20_000)
      for (const edited of [small.insert, small.remove, small.change, small.slide, small.removeBlock]) {
        const [after, before] = [edited(base, rollOf(1), kind), base].map((list) =>
          Uint8Array.from(list as Array<number>)
        )
        assert.isAtMost(bytesOf(carrierOf(schema), after, before), 80)
      }
    }
  })
})

describe("the encoding edits", () => {
  it("uses each entry of a base at most once", async () => {
    const lists = fc.array(fc.nat(5), { maxLength: 80, size: "max" })
    const forms = fc.constantFrom<(id: number) => unknown>((id) => id, (id) => ({ id }), (x) => x ? { x } : null)
    await fc.assert(
      fc.property(lists, lists, forms, (base, next, form) => {
        const sources = sourcesOf(base.map(form), next.map(form))
        const used = sources.filter((from) => from !== -1)
        return sources.length === next.length && new Set(used).size === used.length &&
          used.every((from) => from in base)
      }),
      { numRuns: soaked(500, 10_000) }
    )
  })

  it("encodes a change once for all who see it", () => {
    const { write } = carriers.private(Schema.Array(kinds.things.Entry))
    const base = Array.from({ length: 200 }, (_, id) => ({ id, x: id, y: 0 }))
    let reads = 0
    const next = base.with(100, Object.defineProperty({ ...base[100]! }, "x", { get: () => ++reads }))
    for (let seat = 0; seat < 100; seat++) write(next.slice(seat, seat + 101), base.slice(seat + 1, seat + 102))
    assert.equal(reads, 1)
  })

  it("keeps the sign of zero in a long exact list", () => {
    const zeros = Array.from({ length: 40 }, () => 0)
    bytesOf(carriers.exact(Schema.Array(Schema.Number)), zeros.with(30, -0), zeros.with(3, -0))
  })

  it("takes no more bytes than the first for a first view, or for changes in a short list", () => {
    for (const kind of Object.values<Kind>(kinds)) {
      const [schema, base] = [Schema.Array(kind.Entry), listOf(kind, 4)]
      for (const [next, from] of [[listOf(kind, 100)], [small.change(base, rollOf(1), kind), base]]) {
        const out = new BitWriter()
        compile(schema).write(out, next!, from)
        assert.isAtMost(bytesOf(carriers.shared(schema), next, from), out.taken().length)
      }
    }
  })

  it("decodes damaged edits to a valid value or Unreadable", () => {
    const roll = rollOf(testSeed)
    const base = world.make(roll) as object
    for (let round = 0; round < soaked(4, 100); round++) {
      const next = world.change(base, roll) as object
      for (const [name, schema] of Object.entries<Schema.Schema.AnyNoContext>(world.Entry["fields"])) {
        const [{ read, write }, is] = [carriers.private(schema), Schema.is(schema)]
        const bytes = write(next[name], base[name])
        for (let flip = 0; flip < 40; flip++) {
          const at = roll(Math.min(bytes.length, 4 + flip))
          const value = read(bytes.with(at, bytes[at]! ^ 1 << roll(8)), base[name])
          assert.isTrue(value instanceof Unreadable || is(value), name)
        }
      }
    }
  })

  it("rejects patches with malformed edits, or with edits that do not fit", () => {
    for (
      const patch of [["a", [0]], ["a", [0, 0.5]], ["a", [0, 1], -1, 1], ["a", [0, 1], 0, []], ["b", "text"], ["c", []]]
    ) assert.isFalse(isPatch(patch))
    for (
      const patch of [
        ["a", [1, 2]],
        ["a", [-1, 1e9]],
        ["a", [-1, 1]],
        ["a", [-1, 1], 0, {}],
        ["a", [0, 1], 1, 1],
        ["b", Uint8Array.of(0)]
      ]
    ) {
      assert.throws(() => apply([1, 2], patch as never), PatchMisfit)
    }
  })

  for (const [title, holds] of Object.entries(rules)) it(title, () => assert.isTrue(holds()))
})
