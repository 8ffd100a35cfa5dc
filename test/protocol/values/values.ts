/** Values that a hand-written client might send. */
import { Arbitrary, Schema, SchemaAST } from "effect"
import { foreignOf } from "../../../src/protocol/ForeignMark.ts"
import { FastCheck as fc } from "../../setup/chance.ts"

/** Replaces the foreign schemas in a game's moves and options. A search for values that pass their filters may never end. */
const outlined = (ast: SchemaAST.AST): SchemaAST.AST => {
  const foreign = foreignOf(ast)
  if (foreign !== undefined) return foreign.outline ?? SchemaAST.unknownKeyword
  if (SchemaAST.isUnion(ast)) return SchemaAST.Union.make(ast.types.map(outlined))
  if (!SchemaAST.isTypeLiteral(ast)) return ast
  const fields = ast.propertySignatures.map(({ isOptional, isReadonly, name, type }) =>
    new SchemaAST.PropertySignature(name, outlined(type), isOptional, isReadonly)
  )
  return new SchemaAST.TypeLiteral(fields, ast.indexSignatures)
}

const pieces = ["a", "é", "語", "😀", "\ud800", "\udc00", "\ufeff", "\0", "\u200d", "x".repeat(70)]
const words = ["__proto__", "constructor", "toJSON", "toString", "length", "$bytes", "_tag", "score", "0", ""]

export const text: fc.Arbitrary<string> = fc.oneof(
  fc.array(fc.constantFrom(...pieces), { maxLength: 4 }).map((all) => all.join("")),
  fc.constantFrom(...words)
)

const number = fc.oneof(fc.constantFrom(-0, NaN, Infinity, 2 ** 53, -(2 ** 63), 1e6), fc.double(), fc.integer())

export const nested = (depth: number): unknown => depth === 0 ? 0 : [nested(depth - 1)]

const leaf = fc.oneof(
  text,
  number,
  fc.constantFrom(null, true, false),
  fc.uint8Array({ maxLength: 4 }),
  fc.constantFrom(8, 30, 31, 40, 56, 60).map(nested),
  fc.constantFrom(900, 3_000, 15_000).map((length) => "y".repeat(length))
)

export const anything: fc.Arbitrary<unknown> = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    leaf,
    fc.array(tie("value"), { maxLength: 3 }),
    fc.array(fc.tuple(text, tie("value")), { maxLength: 3 }).map(Object.fromEntries)
  )
})).value

const isRecord = (value: unknown): value is object =>
  typeof value === "object" && value !== null && !Array.isArray(value)

/** Values that match the schema, or nearly: with a field added, replaced or moved. */
export const around = (schema: Schema.Schema.AnyNoContext): fc.Arbitrary<unknown> => {
  if (schema.ast._tag === "UnknownKeyword") return anything
  const valid = Arbitrary.make(Schema.make(outlined(schema.ast)))
  const changed = fc.tuple(valid, text, anything, text, fc.constantFrom(-0, NaN, 1e308), fc.nat(3))
    .map(([value, key, other, odd, edge, how]) => {
      if (!isRecord(value)) return other
      const entries = Object.entries(value)
      const similar = (field: unknown) => typeof field === "string" ? odd : typeof field === "number" ? edge : field
      return Object.fromEntries(
        how === 0
          ? [...entries, [key, other]]
          : how === 1
          ? entries.toReversed()
          : entries.map(([name, field]) => [name, name === "_tag" ? field : similar(field)])
      )
    })
  return fc.oneof(valid, changed, changed, anything)
}
