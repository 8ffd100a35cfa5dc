/** Validators compiled from schemas agree with the schemas. */
import { Arbitrary, Either, Schema } from "effect"
import { assert, describe, it } from "vitest"
import { Gather, Pong } from "../../src/entries/games.ts"
import { conversations } from "../../src/protocol/Conversation.ts"
import { Heartbeat } from "../../src/protocol/Heartbeat.ts"
import { ClientMessage, NodeMessage } from "../../src/protocol/Session.ts"
import { decoder, guard } from "../../src/protocol/Validation.ts"
import { FastCheck } from "../setup/chance.ts"
import { plain } from "./plain.ts"

const schemas: Readonly<Record<string, Schema.Schema.AnyNoContext>> = {
  ...Object.fromEntries(Object.entries(conversations).map(([name, { schema }]) => [name, schema])),
  beat: Heartbeat,
  screen: ClientMessage,
  node: NodeMessage,
  "an input of Gather": Gather.Input,
  "an input of Pong": Pong.Input
}

/** Replaces part of a value, or adds something next to it. */
const spoiled = (value: unknown, where: number, what: unknown): unknown => {
  const places: Array<(() => void)> = []
  const copy = structuredClone({ value }) as Record<string, unknown>
  const walk = (at: Record<string, unknown>): void => {
    for (const key of Object.keys(at)) {
      places.push(() => {
        at[key] = what
      }, () => {
        delete at[key]
      })
      const inner = at[key]
      if (typeof inner !== "object" || inner === null || inner instanceof Uint8Array) continue
      places.push(() => {
        if (Array.isArray(inner)) inner.push(what)
        else (inner as Record<string, unknown>)["more"] = what
      })
      walk(inner as Record<string, unknown>)
    }
  }
  walk(copy)
  places[where % places.length]!()
  return copy["value"]
}

const oddities = FastCheck.oneof(
  FastCheck.constantFrom(null, true, "", "main", 0, -1, 0.5, NaN, Infinity, 2 ** 53, [], {}, { _tag: "held" }),
  FastCheck.uint8Array({ maxLength: 3 }),
  FastCheck.jsonValue({ maxDepth: 2 })
)

describe("a compiled check", () => {
  for (const [name, schema] of Object.entries(schemas)) {
    const decode = decoder(schema)
    const is = guard(schema)
    const expected = Schema.decodeUnknownEither(schema)
    const expectedIs = Schema.is(schema)
    const values = Arbitrary.make(schema).map(plain).filter(expectedIs)

    it(`accepts a valid ${name} unchanged`, () => {
      FastCheck.assert(
        FastCheck.property(values, (value) => {
          assert.strictEqual(Either.getOrThrow(decode(value)), value, "not a copy")
          assert.isTrue(is(value))
        }),
        { numRuns: 50 }
      )
    })

    it(`agrees with the schema on a corrupted ${name}`, () => {
      FastCheck.assert(
        FastCheck.property(values, FastCheck.nat(), oddities, (value, where, what) => {
          const odd = spoiled(value, where, what)
          const [got, wanted] = [decode(odd), expected(odd)]
          assert.strictEqual(Either.isRight(got), Either.isRight(wanted))
          if (Either.isRight(got) && Either.isRight(wanted)) assert.deepStrictEqual(got.right, wanted.right)
          assert.strictEqual(is(odd), expectedIs(odd))
        }),
        { numRuns: 200 }
      )
    })
  }

  it("defers to the schema for transformations", () => {
    const decode = decoder(
      Schema.Struct({ at: Schema.NumberFromString, many: Schema.optionalWith(Schema.Int, { default: () => 1 }) })
    )
    assert.deepStrictEqual(decode({ at: "5" }), Either.right({ at: 5, many: 1 }))
  })

  it("defers to the schema for ambiguous unions of objects", () => {
    const either = Schema.Union(Schema.Struct({ a: Schema.Int }), Schema.Struct({ a: Schema.Int, b: Schema.Int }))
    assert.deepStrictEqual(decoder(either)({ a: 1, b: 2 }), Schema.decodeUnknownEither(either)({ a: 1, b: 2 }))
  })

  it("drops excess fields, and keeps optional ones", () => {
    const some = Schema.Struct({ a: Schema.Int, b: Schema.optional(Schema.Int) })
    assert.deepStrictEqual(decoder(some)({ a: 1, c: 3 }), Either.right({ a: 1 }))
    assert.deepStrictEqual(decoder(some)({ a: 1 }), Either.right({ a: 1 }))
    assert.isTrue(Either.isLeft(decoder(some)({ b: 1 })))
  })

  it("handles recursive schemas", () => {
    interface Tree {
      readonly value: number
      readonly below: ReadonlyArray<Tree>
    }
    const Tree: Schema.Schema<Tree> = Schema.Struct({
      value: Schema.Int,
      below: Schema.Array(Schema.suspend((): Schema.Schema<Tree> => Tree))
    })
    const tree = { value: 1, below: [{ value: 2, below: [] }] }
    assert.strictEqual(Either.getOrThrow(decoder(Tree)(tree)), tree)
    assert.isTrue(Either.isLeft(decoder(Tree)({ value: 1, below: [{ value: 2.5, below: [] }] })))
  })
})
