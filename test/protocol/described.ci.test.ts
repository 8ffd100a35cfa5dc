/** The checks that the build generates for a client accept exactly what their schemas do. */
import { Arbitrary, Either, FastCheck as fc, Schema } from "effect"
import { assert, describe, it } from "vitest"
import * as Stored from "../../src/browser/client/Stored.inlined.ts"
import { describe as describeSchema, Undescribable } from "../../src/protocol/described/Describe.ts"
import { decoded, faultIn, matches, type Node } from "../../src/protocol/described/Description.ts"
import { moduleOf } from "../../src/protocol/described/Source.ts"
import * as ForClients from "../../src/protocol/ForClients.inlined.ts"
import { Profile, RoomId } from "../../src/protocol/Ids.ts"
import { RoomOptions } from "../../src/protocol/Match.ts"
import { isObject } from "../../src/protocol/Records.ts"
import { TokenChain } from "../../src/protocol/SeatTokens.ts"
import { AnyWelcome, NodeMessage } from "../../src/protocol/Session.ts"
import { StoredPosition } from "../../src/protocol/StoredPosition.ts"
import { OwnView, RoomView } from "../../src/protocol/View.ts"
import { soaked } from "../setup/soak.ts"

type AnySchema = Schema.Schema.AnyNoContext

/** The exports as a page gets them. */
const built = (exported: object): Promise<Record<string, Node>> =>
  import(/* @vite-ignore */ `data:text/javascript,${encodeURIComponent(moduleOf({ ...exported }))}`)

interface Tree {
  readonly children: ReadonlyArray<Tree>
}
const Tree: Schema.Schema<Tree> = Schema.Struct({
  children: Schema.Array(Schema.suspend(() => Tree)).pipe(Schema.maxItems(2))
})

/** What a game's schemas may have, and no message has. */
const Unusual = Schema.Struct({
  tree: Tree,
  pair: Schema.Tuple(Schema.Int.pipe(Schema.greaterThan(0), Schema.lessThan(9)), Schema.optionalElement(Schema.String)),
  head: Schema.NonEmptyArray(Schema.Boolean),
  kind: Schema.Enums({ a: 1, b: "two" }),
  maybe: Schema.optional(Schema.Finite),
  word: Schema.String.pipe(Schema.length({ min: 1, max: 3 })),
  bytes: Schema.Uint8ArrayFromSelf
})

const forClients = await built(ForClients)
const stored = await built(Stored)
const cases: ReadonlyArray<readonly [string, AnySchema, Node | undefined]> = [
  ...NodeMessage.members.map((member) =>
    [/"[\w-]{2,}"/.exec(String(member.fields._tag.ast))![0], member, forClients["nodeMessage"]] as const
  ),
  ["any welcome", AnyWelcome, forClients["anyWelcome"]],
  ["a view", RoomView, forClients["roomView"]],
  ["an own view", OwnView, forClients["ownView"]],
  ["a room's id", RoomId, forClients["roomId"]],
  ["a name", Profile.fields.name, forClients["playerName"]],
  ["options", RoomOptions, forClients["roomOptions"]],
  ["a position", StoredPosition, stored["storedPosition"]],
  ["tokens", TokenChain, stored["tokenChain"]],
  ["a game's schema", Unusual, (await built({ one: describeSchema(Unusual) }))["one"]]
]

/** Values at and just beyond the limits that schemas have. */
const edges = fc.oneof(
  fc.constantFrom<unknown>(
    null,
    undefined,
    true,
    0,
    -1,
    1,
    9,
    0.5,
    NaN,
    Infinity,
    65_536,
    2 ** 31,
    2 ** 48,
    2 ** 48 + 1
  ),
  fc.constantFrom<unknown>("", "A", " ", "e\u0301", "\u200d", "😀".repeat(24), "😀\u200d".repeat(13).slice(0, -1)),
  fc.constantFrom<unknown>([], {}, [null], new Uint8Array(0)),
  fc.constantFrom(24, 25, 32, 33, 48, 49, 64, 65, 160, 161, 513).map((length) => "a".repeat(length)),
  fc.constantFrom(16, 17).map((length) => Object.fromEntries(Array.from({ length }, (_, at) => [`k${at}`, at])))
)

/** Follows `path` into the value, and there replaces, removes, adds or repeats a part. */
const damaged = (value: unknown, [step, ...path]: ReadonlyArray<number>, how: number, edge: unknown): unknown => {
  if (step === undefined || !isObject(value) || value instanceof Uint8Array) return edge
  const entries = Object.entries(value)
  const at = step % Math.max(1, entries.length)
  const [key = "extra", inner] = entries[at] ?? []
  const changed = path.length > 0 || how === 0
    ? entries.toSpliced(at, 1, [key, damaged(inner, path, how, edge)])
    : how === 1
    ? entries.toSpliced(at, 1)
    : [...entries, ...how === 2 ? [["extra", edge]] : Array.from({ length: step }, (_, n) => [`k${n}`, inner])]
  return Array.isArray(value) ? changed.map(([, item]) => item) : Object.fromEntries(changed)
}

describe("a generated check", () => {
  it.each(cases)("agrees with its schema: %s", (_, Sample, description) => {
    const schema = description === forClients["nodeMessage"] ? NodeMessage as AnySchema : Sample
    const decode = Schema.decodeUnknownEither(schema, { exact: true })
    const verdicts = new Set<boolean>()
    const agrees = (value: unknown): void => {
      // A body's reader refuses this key before any check.
      if (JSON.stringify(value)?.includes("\"__proto__\"")) return
      const expected = decode(value)
      verdicts.add(Either.isRight(expected))
      assert.strictEqual(matches(description!, value), Either.isRight(expected))
      assert.deepStrictEqual(decoded(description!, value), Either.getOrUndefined(expected))
    }
    const damage = fc.tuple(fc.array(fc.nat(70), { maxLength: 4 }), fc.nat(3), edges)
    fc.assert(
      fc.property(Arbitrary.make(Sample), fc.array(damage, { minLength: 12, maxLength: 12 }), (value, damages) => {
        agrees(value)
        for (const one of damages) agrees(damaged(value, ...one))
      }),
      { numRuns: soaked(15, 1_000), seed: Number(process.env["TEST_SEED"] ?? 1) }
    )
    assert.strictEqual(verdicts.size, 2)
  })

  it("names the field at fault, and with isExact an extra one", () => {
    const description = describeSchema(Schema.Struct({ at: Schema.Array(Schema.Struct({ x: Schema.Int })) }))
    assert.strictEqual(faultIn(description, { at: [{ x: 1 }, { x: 0.5 }] }, false), ".at.1.x")
    assert.strictEqual(faultIn(description, { at: [{ x: 1, y: 1 }] }, false), null)
    assert.strictEqual(faultIn(description, { at: [{ x: 1, y: 1 }] }, true), ".at.0.y")
  })

  it("cannot be made for a message with a filter that only code can decide, or with a transformation", () => {
    assert.throws(() => describeSchema(Schema.Int.pipe(Schema.filter((n) => n % 2 === 0))), Undescribable, /limited/)
    assert.throws(() => describeSchema(Schema.Struct({ n: Schema.NumberFromString })), Undescribable)
  })
})
