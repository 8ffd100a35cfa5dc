/** Random schemas of the kind a game author might write, and the codec's notion of equality. */
import { Schema } from "effect"
import * as Wire from "../../../src/protocol/Wire.ts"
import { FastCheck as fc } from "../../setup/chance.ts"

type Any = Schema.Schema.AnyNoContext

class Point extends Schema.Class<Point>("Point")({ x: Schema.Number, y: Schema.Number }) {}

interface Tree {
  readonly leaf: number
  readonly branches: ReadonlyArray<Tree>
}
const Tree: Schema.Schema<Tree> = Schema.Struct({
  leaf: Schema.Int,
  branches: Schema.Array(Schema.suspend(() => Tree)).pipe(Schema.maxItems(2))
})

const bounds = fc.tuple(fc.integer({ min: -1e6, max: 1e6 }), fc.integer({ min: 0, max: 2e6 }))
const literals = fc.uniqueArray(
  fc.oneof(fc.integer(), fc.string(), fc.boolean(), fc.constant(null)),
  { minLength: 1, maxLength: 9 }
)

const leaf = fc.oneof(
  fc.constantFrom<Any>(
    Schema.Boolean,
    Schema.Number,
    Schema.Finite,
    Schema.JsonNumber,
    Schema.Int,
    Schema.NonNegativeInt,
    Schema.Int.pipe(Schema.greaterThan(3), Schema.lessThan(9)),
    Schema.Int.pipe(Schema.positive(), Schema.brand("Positive")),
    Schema.String,
    Schema.NonEmptyString,
    Schema.Uint8ArrayFromSelf,
    Schema.NumberFromString,
    Schema.ValidDateFromSelf.pipe((self) =>
      Schema.transform(Schema.Number, self, {
        decode: (time) => new Date(time),
        encode: (date) => date.getTime(),
        strict: true
      })
    ),
    Point,
    Tree
  ),
  bounds.map(([min, size]) => Schema.Int.pipe(Schema.between(min, min + size))),
  bounds.map(([min, size]) => Schema.Number.pipe(Schema.between(min, min + size))),
  literals.map((values) => Schema.Literal(...values))
)

const names = fc.uniqueArray(fc.constantFrom("x", "y", "name", "score", "on", "_tag", "länger", "7"), {
  minLength: 1,
  maxLength: 6
})

const field = (inner: fc.Arbitrary<Any>) =>
  fc.tuple(inner, fc.integer({ min: 0, max: 4 })).map(([schema, way]) => {
    if (way === 0) return Schema.optional(schema)
    if (way === 1) return Schema.optionalWith(schema, { exact: true })
    return way === 2 ? schema.annotations(Wire.rare) : way === 3 ? Schema.UndefinedOr(schema) : schema
  })

const struct = (inner: fc.Arbitrary<Any>): fc.Arbitrary<Any> =>
  names.chain((names) =>
    fc.tuple(...names.map(() => field(inner))).map((fields) =>
      Schema.Struct(Object.fromEntries(names.map((name, at) => [name, fields[at]])))
    )
  )

const tagged = (inner: fc.Arbitrary<Any>): fc.Arbitrary<Any> =>
  fc.array(inner, { minLength: 2, maxLength: 5 }).map((all) =>
    Schema.Union(...all.map((value, at) => Schema.TaggedStruct(`kind ${at}`, { value })))
  )

export const { schema: anySchema } = fc.letrec<{ schema: Any }>((tie) => ({
  schema: fc.oneof(
    { depthSize: "small", withCrossShrink: true },
    leaf,
    struct(tie("schema")),
    tagged(tie("schema")),
    tie("schema").map((item) => Schema.Array(item)),
    tie("schema").map((value) => Schema.Record({ key: Schema.String, value })),
    tie("schema").map((value) => Schema.NullOr(value)),
    fc.array(tie("schema"), { minLength: 1, maxLength: 3 }).map((all) => Schema.Tuple(...all)),
    fc.array(tie("schema"), { minLength: 2, maxLength: 3 }).map((all) => Schema.Union(...all))
  )
}))

/** What counts as equal: −0 is 0, and a field that is undefined is missing. */
export const normal = (value: unknown): unknown => {
  if (typeof value === "number") return value + 0
  if (typeof value !== "object" || value === null || value instanceof Uint8Array || value instanceof Date) return value
  if (Array.isArray(value)) return value.map(normal)
  return Object.fromEntries(
    Object.entries(value).filter(([, inner]) => inner !== undefined).map(([key, inner]) => [key, normal(inner)])
  )
}

/** `__proto__` is special in JavaScript, and none of our formats accepts it as a key. */
export const isOrdinary = (value: unknown): boolean =>
  typeof value !== "object" || value === null ||
  Object.entries(value).every(([key, inner]) => key !== "__proto__" && isOrdinary(inner))
