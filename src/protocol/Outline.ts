/**
 * The outline of a foreign schema: an Effect schema that approximates it, made from its JSON Schema. That drops refinements, so
 * an outline never decides whether a value is valid. It only packs views and suggests moves.
 */
import { Schema, type SchemaAST } from "effect"
import { limited } from "./described/Limited.ts"

type AnySchema = Schema.Schema.AnyNoContext

/** The part of JSON Schema draft 7 that hostless reads. */
export interface Json {
  readonly $ref?: string
  readonly allOf?: ReadonlyArray<Json>
  readonly pattern?: string
  readonly type?: string | ReadonlyArray<string>
  readonly const?: unknown
  readonly enum?: ReadonlyArray<unknown>
  readonly anyOf?: ReadonlyArray<Json>
  readonly oneOf?: ReadonlyArray<Json>
  readonly minimum?: number
  readonly maximum?: number
  readonly exclusiveMinimum?: number
  readonly exclusiveMaximum?: number
  readonly items?: Json | ReadonlyArray<Json>
  readonly properties?: Readonly<Record<string, Json>>
  readonly additionalItems?: Json | boolean
  readonly patternProperties?: Readonly<Record<string, Json>>
  readonly required?: ReadonlyArray<string>
  readonly additionalProperties?: Json | boolean
}

const isLiteral = (value: unknown): value is SchemaAST.LiteralValue => value === null || typeof value !== "object"

const union = (members: ReadonlyArray<AnySchema>): AnySchema =>
  members.length === 0 || members.includes(Schema.Unknown) ? Schema.Unknown : Schema.Union(...members)

const number = ({ exclusiveMaximum, exclusiveMinimum, maximum, minimum }: Json, from: AnySchema): AnySchema => {
  const min = minimum ?? exclusiveMinimum
  const max = maximum ?? exclusiveMaximum
  const above = min === undefined ? from : from.pipe(Schema.greaterThanOrEqualTo(min))
  return max === undefined ? above : above.pipe(Schema.lessThanOrEqualTo(max))
}

/** Keeps limits such as a length, which help to generate values. */
const noting = (json: Json, schema: AnySchema): AnySchema => schema.pipe(limited({}, { jsonSchema: json }))

const object = ({ additionalProperties: others, properties = {}, required = [] }: Json): AnySchema => {
  const fields = Object.entries(properties).map(([name, json]) =>
    [
      name,
      required.includes(name) ? outlineFrom(json) : Schema.optionalWith(outlineFrom(json), { exact: true })
    ] as const
  )
  if (fields.length > 0) return Schema.Struct(Object.fromEntries(fields))
  return Schema.Record({ key: Schema.String, value: outlineFrom(typeof others === "object" ? others : {}) })
}

export const outlineFrom = (json: Json): AnySchema => {
  const { anyOf = json.oneOf, items = {}, type } = json
  const literals = "const" in json ? [json.const] : json.enum
  if (literals !== undefined) return union(literals.map((one) => isLiteral(one) ? Schema.Literal(one) : Schema.Unknown))
  if (anyOf !== undefined) return union(anyOf.map(outlineFrom))
  if (typeof type === "object") return union(type.map((one) => outlineFrom({ ...json, type: one })))
  switch (type) {
    case "null":
      return Schema.Null
    case "boolean":
      return Schema.Boolean
    case "integer":
      return number(json, Schema.Int)
    case "number":
      return number(json, Schema.Number)
    case "string":
      return noting(json, Schema.String)
    case "array":
      return Array.isArray(items)
        ? Schema.Tuple(...items.map(outlineFrom))
        : noting(json, Schema.Array(outlineFrom(items as Json)))
    case "object":
      return object(json)
    default:
      return Schema.Unknown
  }
}
