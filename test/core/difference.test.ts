import { assert, describe, it } from "vitest"
import { RecordReader, RecordWriter, stateAfter } from "../../src/core/cluster/RecordStream.ts"
import { Copier } from "../../src/core/data/Copier.ts"
import { applied, between, Misfit } from "../../src/core/data/Difference.ts"
import { decodeBody, encodeBody } from "../../src/protocol/Frame.ts"
import { fc } from "../setup/chance.ts"

const encoded = (value) => encodeBody(value, "msgpack")
const sent = (value) => decodeBody(encoded(value))
/** Equal bytes mean equal values with their keys in the same order. */
const assertSame = (actual, expected) => assert.deepEqual(encoded(actual), encoded(expected))

const key = fc.oneof(
  fc.constantFrom(
    "a",
    "b",
    "c",
    "id",
    "0",
    "1",
    "7",
    "42",
    "-1",
    "01",
    "",
    "constructor",
    "toString",
    "length",
    "\ud800"
  ),
  fc.string({ maxLength: 3 })
)
const scalar = fc.oneof(
  fc.constantFrom(null, true, false, 0, 1, 2, 3, -1, 0.5, 2 ** 40, "", "a"),
  fc.string(),
  fc.uint8Array({ maxLength: 80 })
)
const { value } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 4 },
    scalar,
    fc.array(tie("value"), { maxLength: 9 }),
    fc.array(fc.tuple(key, tie("value")), { maxLength: 6 }).map(Object.fromEntries),
    fc.array(fc.record({ id: fc.nat(30), x: tie("value") }, { noNullPrototype: true }), { maxLength: 12 })
  )
}))

const isContainer = (one) => typeof one === "object" && one !== null && !(one instanceof Uint8Array)

/** Follows `path` and makes one change there. `inPlace` changes the containers themselves. */
const edited = (root, edit, inPlace = false, depth = 0) => {
  const { from, kind, name, path, to, value } = edit
  if (root instanceof Uint8Array && kind > 1) {
    return Uint8Array.of(...root.subarray(0, from), to, ...root.subarray(from))
  }
  if (!isContainer(root)) return structuredClone(value)
  const entries = Object.entries(root)
  const at = (index) => index % Math.max(1, entries.length)
  if (depth < path.length && entries.length > 0) {
    const entry = entries[at(path[depth])]
    entry[1] = edited(entry[1], edit, inPlace, depth + 1)
  } else if (kind === 0) entries.splice(at(from), 1)
  else if (kind === 1) entries.splice(at(to), 0, [name, structuredClone(value)])
  else if (kind === 2) entries.push([name, structuredClone(value)])
  else if (kind === 3) entries.splice(at(to), 0, ...entries.splice(at(from), 1))
  else entries.reverse()
  const next = Array.isArray(root) ? entries.map(([, entry]) => entry) : Object.fromEntries(entries)
  if (!inPlace) return next
  if (Array.isArray(root)) root.length = 0
  else for (const old of Object.keys(root)) delete root[old]
  return Object.assign(root, next)
}
const edit = fc.record({
  path: fc.array(fc.nat(20), { maxLength: 3 }),
  kind: fc.nat(4),
  from: fc.nat(20),
  to: fc.nat(20),
  name: key,
  value
})
const steps = fc.array(fc.array(edit, { maxLength: 4 }), { maxLength: 8 })

const room = (seq, game) => {
  const reign = { epoch: 1, host: "00000000-0000-4000-8000-000000000001" }
  const lineage = [{ reign, seq: 1, clock: 0 }]
  return {
    room: "a",
    seq,
    clock: 0,
    reign,
    lineage,
    seed: 1,
    options: null,
    ended: false,
    nextSeat: 1,
    seats: [],
    match: null,
    game
  }
}

describe("a difference", () => {
  it("restores exactly what a snapshot would, in a copy or in place", async () => {
    await fc.assert(
      fc.property(value, steps, (first, all) => {
        let [state, shared, owned] = [first, sent(first), sent(first)]
        for (const edits of all) {
          const next = edits.reduce((now, one) => edited(now, one), state)
          const difference = between(state, next)
          if (difference !== undefined) {
            const base = shared
            shared = applied(base, sent(difference))
            owned = applied(owned, sent(difference), true)
            assertSame(base, state)
          }
          assertSame(shared, next)
          assertSame(owned, next)
          state = next
        }
      }),
      { numRuns: 500 }
    )
  })

  it("leads from any value to any other", async () => {
    await fc.assert(
      fc.property(value, value, (base, next) => {
        const difference = between(base, next)
        assertSame(difference === undefined ? base : applied(sent(base), sent(difference)), next)
      }),
      { numRuns: 500 }
    )
  })

  it("gives plain data or a Misfit for any input", async () => {
    const forged = fc.letrec((tie) => ({
      one: fc.oneof(
        { maxDepth: 3 },
        fc.integer({ min: -2, max: 4 }),
        fc.constantFrom(null, "a", "__proto__", 2 ** 31),
        fc.array(tie("one"))
      )
    })).one
    await fc.assert(
      fc.property(value, fc.nat(3), fc.array(forged), (base, kind, rest) => {
        let result
        try {
          result = applied(base, [kind, ...rest])
        } catch (thrown) {
          return assert.instanceOf(thrown, Misfit)
        }
        assert.deepEqual(sent(result), result)
      }),
      { numRuns: 1_000 }
    )
  })

  const pieces = Array.from({ length: 2_000 }, (_, id) => ({ id, x: id * 7 % 997 }))
  const byName = Object.fromEntries(pieces.map((piece) => [`piece-${piece.id}`, piece]))
  const { "piece-9": ninth, ...others } = byName
  it.each([
    ["a field", pieces, pieces.with(900, { id: 900, x: 1 })],
    ["a new entry", pieces, [...pieces, { id: 2_000, x: 1 }]],
    ["a shift", pieces, pieces.slice(1)],
    ["a moved entry", pieces, [...pieces.slice(1), pieces[0]]],
    ["a removed key", byName, others],
    ["a key that has moved to the end", byName, { ...others, "piece-9": ninth }],
    ["a key at the start", byName, { first: 1, ...byName }],
    ["an index among indexes", { ...pieces.with(5, undefined), 5: 0, 3000: 1 }, { ...pieces, 2500: 1, 3000: 1 }]
  ])("takes a few bytes for %s", (_, base, next) => {
    assert.isBelow(encoded(between(base, next)).length, 40)
  })
})

describe("a copier", () => {
  it("shares what has not changed with the previous copy, and nothing with the original", () => {
    const copier = new Copier(true)
    const state = { list: Array.from({ length: 9 }, (_, id) => ({ id })), bytes: Uint8Array.of(1) }
    const first = copier.copy(state)
    const second = copier.copy({ ...state, list: state.list.toReversed() })
    assert.deepEqual(first, state)
    assert.isFalse(first.bytes === state.bytes || first.list.some((entry) => state.list.includes(entry)))
    assert.isTrue(
      second.bytes === first.bytes && second.list.slice(2, 7).every((entry, at) => entry === first.list[6 - at])
    )
  })
})

describe("a room's records", () => {
  const play = (mayChangeInPlace, change) =>
    fc.assert(
      fc.property(value, steps, fc.iterator(fc.boolean(), { minLength: Infinity }), (first, all, coins) => {
        const [writer, reader] = [new RecordWriter(mayChangeInPlace), new RecordReader()]
        let game = { first: structuredClone(first) }
        const rows = []
        for (const [at, edits] of all.entries()) {
          game = change(game, edits)
          const state = room(at + 1, game)
          // The two receivers skip different states, and so have different bases.
          if (coins.next().value) {
            rows.push(writer.record("storage", state))
            assertSame(stateAfter(null, rows), state)
          }
          if (coins.next().value) assertSame(reader.read("a", writer.record("peer", state)), state)
        }
      }),
      { numRuns: 300 }
    )

  it("give each receiver the state", () =>
    play(false, (game, edits) => edits.reduce((now, one) => edited(now, one), game)))

  it("do so if the rules change it in place", () =>
    play(true, (game, edits) => edits.reduce((now, one) => edited(now, one, true), game)))

  it("do so if a view sorts a list in place, on the owner and on the receiver", () => {
    const [writer, reader] = [new RecordWriter(false), new RecordReader()]
    const [a, b, c, d] = [4, 3, 2, 1].map((score) => ({ score }))
    const sort = ({ game }) => game.sort((x, y) => x.score - y.score)
    const first = room(1, [a, b, c, d])
    sort(reader.read("a", writer.record("peer", first)))
    sort(first)
    const second = room(2, [{ score: 9 }, b, c, d])
    assertSame(reader.read("a", writer.record("peer", second)), second)
  })

  it("are refused without the one before", () => {
    const writer = new RecordWriter(false)
    const [first, , third] = [1, 2, 3].map((seq) => writer.record("peer", room(seq, [seq])))
    const reader = new RecordReader()
    assert.isNull(reader.read("a", third))
    assert.isNotNull(reader.read("a", first))
    assert.isNull(reader.read("a", third))
    assert.isNull(stateAfter(null, [first, third]))
  })
})
