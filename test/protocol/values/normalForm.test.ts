/** The checks on a client's values, without a cluster. */
import { Schema } from "effect"
import { deepStrictEqual } from "node:assert"
import { assert, describe, it } from "vitest"
import { check, inputBytesMax, valueDepthMax } from "../../../src/core/data/ClientValues.ts"
import { weightOf } from "../../../src/core/data/codec/Weight.ts"
import { InputBuffer } from "../../../src/core/host/InputBuffer.ts"
import * as Boundary from "../../../src/core/host/sequencer/Boundary.ts"
import { decodeBody, encodeBody } from "../../../src/protocol/Frame.ts"
import { mainRoom, Profile } from "../../../src/protocol/Ids.ts"
import * as Wire from "../../../src/protocol/Wire.ts"
import { nodeOf } from "../../layers/peer/committed/machines.ts"
import { FastCheck as fc } from "../../setup/chance.ts"
import { soaked } from "../../setup/soak.ts"
import { anything, nested, text } from "./values.ts"

const runs = { numRuns: soaked(500, 20_000) }
const Move = Schema.Struct({ dx: Schema.Number, say: Schema.optional(Schema.String) })

it("a value in normal form survives every encoding, even deep in a message, and is its own normal form", () =>
  fc.assert(
    fc.property(anything, (given) => {
      const checked = check("input", given, undefined)
      if (typeof checked === "string") return
      const { value } = checked
      const message = Array.from({ length: 64 - valueDepthMax - 1 }).reduce((inner) => [inner], value)
      for (const format of ["msgpack", "json"] as const) {
        deepStrictEqual(decodeBody(encodeBody(message, format)), message)
      }
      deepStrictEqual(Boundary.input(Schema.Unknown, value), checked)
      deepStrictEqual(Boundary.unchangedInput(Schema.Unknown, value), checked)
      assert.isAtLeast(weightOf(value), encodeBody(value, "msgpack").length - 1)
    }),
    runs
  ))

it("a client's input has the form in which followers decode it, whatever the order of its fields", () => {
  const plain = {
    dx: Schema.Number,
    dy: Schema.Number.annotations(Wire.fixed({ min: 0, max: 1, step: 0.5 })),
    fire: Schema.optional(Schema.NullOr(Schema.Boolean))
  }
  const schemas = fc.constantFrom<Schema.Schema.AnyNoContext>(
    Schema.Struct(plain),
    Schema.Struct({ ...plain, dx: Schema.Number.annotations(Wire.rare) })
  )
  const numbers = fc.constantFrom<unknown>(0, -0, 1, 0.25, NaN, Infinity, true, null)
  const fields = fc.tuple(numbers, numbers, numbers).chain(([dx, dy, fire]) =>
    fc.shuffledSubarray(Object.entries({ dx, dy, fire, extra: 1 }), { minLength: 2 })
  )
  let accepted = 0
  fc.assert(
    fc.property(schemas, fields, (Input, entries) => {
      const given = Object.fromEntries(entries)
      const checked = Boundary.unchangedInput(Input, given)
      assert.equal(typeof checked === "string", typeof check("input", given, Input) === "string")
      if (typeof checked === "string") return
      accepted++
      const { value } = Boundary.input(Input, given) as typeof checked
      deepStrictEqual(Object.entries(checked.value as object), Object.entries(value as object))
    }),
    { numRuns: 3_000 }
  )
  assert.isAbove(accepted, 50)
})

it("any name and colour become a valid profile", () =>
  fc.assert(
    fc.property(text, text, (name, color) => {
      const { profile } = Boundary.request({ _tag: "take-seat", profile: { name, color, admin: true } as Profile }, {})!
      return Schema.is(Profile, { onExcessProperty: "error" })(profile) && profile.name !== "__proto__"
    }),
    runs
  ))

describe("a remote client's input is refused with the cause", () => {
  it.each<[unknown, RegExp]>([
    [{ dx: 0, score: 1e6 }, /Input schema: score: is unexpected/],
    [{ dx: NaN }, /not plain data: dx is NaN/],
    [{ dx: 0, say: "hi \ud800" }, /half a surrogate pair or a leading byte order mark in say/],
    [{ dx: 0, say: "y".repeat(inputBytesMax) }, /has 16\d+ bytes, but the limit is 16384/],
    [{ dx: 0, pad: nested(valueDepthMax) }, /pad\.0\.0\.0… is nested more than 32 deep/],
    [{ dx: 0, toJSON: 1 }, /toJSON is a reserved key/]
  ])("%#", (input, cause) => assert.match(Boundary.unchangedInput(Move, input) as string, cause))
})

it("an array in the place of a struct or record is refused, because encoding it as one would lose its content", () => {
  const Scores = Schema.Record({ key: Schema.String, value: Schema.Number })
  const cases = [[Schema.Struct({}), [1]], [Schema.Struct({ scores: Scores }), { scores: Uint8Array.of(1) }]] as const
  for (const [schema, action] of cases) {
    assert.match(check("action", action, schema) as string, /Action schema: a struct or record must be a plain object$/)
  }
})

it("a program's input loses its unknown fields, and gets the field order and the zero that followers will read", () => {
  const checked = Boundary.input(Move, { say: "\ufeffa\ud800", event: new Date(0), dx: -0 }) as { value: object }
  deepStrictEqual(Object.entries(checked.value), [["dx", 0], ["say", "a\ufffd"]])
})

it("a field that only a later member of a union names is kept", () => {
  const Input = Schema.Union(Schema.Struct({ a: Schema.Int }), Schema.Struct({ a: Schema.Int, b: Schema.Int }))
  assert.deepEqual(Boundary.input(Input, { a: 1, b: 2 }), { value: { a: 1, b: 2 } })
})

it("a room gets only the options that the game names", () => {
  const of = (Options: Schema.Schema.AnyNoContext, given: object) =>
    Boundary.options({ match: { Options } as never }, given)
  assert.deepEqual(of(Move, { dx: 1, say: "\ud800", lives: 99 }), { dx: 1, say: "\ufffd" })
  assert.deepEqual(of(Schema.Struct({}), { lives: 99 }), {})
  assert.isNull(of(Move, { dx: "far" }))
})

it("seats with large inputs fill a tick only up to its limit, and the others come first in the next", () => {
  const buffer = new InputBuffer()
  const offer = (seat: number, input: unknown) =>
    buffer.offer(seat as never, 0 as never, [1, 2, 3].map((number) => [number as never, input]))
  for (const seat of [1, 2, 3]) offer(seat, "y".repeat(4_000))
  offer(4, "up")
  const seats = () => buffer.take(4, 25_000).map(([seat]) => seat)
  assert.deepEqual([seats(), seats()], [[1, 2], [1, 3, 4, 4, 4]])
})

it("the largest inputs of several seats all reach a committed log, one command at a time", () => {
  const { queue } = nodeOf(1)
  const { value } = Boundary.input(Schema.String, "y".repeat(inputBytesMax - 8)) as { value: string }
  for (const seat of [1, 2, 3]) {
    queue.input({ room: mainRoom } as never, seat as never, 0 as never, [[1 as never, value]])
  }
  assert.deepEqual([1, 2, 3, 4].map(() => queue.gather()?.waiting.length), [1, 1, 1, undefined])
})
