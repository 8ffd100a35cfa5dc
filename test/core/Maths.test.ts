import { Schema } from "effect"
import { assert, describe, it } from "vitest"
import { Maths, Random } from "../../src/entries/games.ts"
import { digests, functions, names, pairs } from "./mathsSamples.ts"

describe("Maths", () => {
  it.each(names)("%s agrees with Math to the last few bits, and exactly in special cases", (name) => {
    const wrong = pairs(2_000).filter(([x, y]) => {
      const [ours, theirs] = [functions[name](x, y), Math[name](x, y)]
      if (theirs === 0 || !Number.isFinite(theirs)) return !Object.is(ours, theirs)
      return !(Math.abs(ours - theirs) <= Math.max(2 * Number.EPSILON * Math.abs(theirs), Number.MIN_VALUE))
    })
    assert.deepEqual(wrong.slice(0, 5), [])
  })

  it("gives exact powers where they exist", () => {
    for (let base = 1; base <= 200; base++) {
      for (let n = 0, power = 1; power <= Number.MAX_SAFE_INTEGER && n < 60; n++, power *= base) {
        assert.equal(Maths.pow(base, n), power)
      }
      assert.equal(Maths.pow(base * base, 0.5), base)
    }
    assert.deepEqual([Maths.pow(-2, -3), Maths.pow(2, -1074), Maths.exp(0), Maths.cos(0)], [-0.125, 5e-324, 1, 1])
  })

  it("never changes its results, because stored games depend on them", () => {
    assert.deepEqual(digests(500), {
      sin: 1036543427,
      cos: 2379436610,
      atan2: 3666862325,
      pow: 325194770,
      exp: 12593248,
      shuffle: 3266879482
    })
  })
})

describe("Random", () => {
  it("shuffles a copy into every order equally often", () => {
    const [items, counts] = [Object.freeze(["a", "b", "c"]), new Map<string, number>()]
    let random = Random.make(1)
    for (let round = 0; round < 12_000; round++) {
      const [shuffled, next] = Random.shuffle(random, items)
      counts.set(shuffled.join(""), (counts.get(shuffled.join("")) ?? 0) + 1)
      random = next
    }
    assert.sameMembers([...counts.keys()], ["abc", "acb", "bac", "bca", "cab", "cba"])
    for (const count of counts.values()) assert.closeTo(count, 2_000, 150)
    assert.deepEqual(Random.shuffle(random, []), [[], random])
  })

  it("has a schema for its state", () => {
    assert.deepEqual([Random.make(7), [1, 2, 3], [1, 2, 3, -1]].map((one) => Schema.is(Random.Schema)(one)), [
      true,
      false,
      false
    ])
  })
})
