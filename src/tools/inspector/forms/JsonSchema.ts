/** The part of JSON Schema from which forms are made. The node validates what they send. */
import { isObject } from "../../../protocol/Records.ts"

export interface JsonSchema {
  readonly $ref?: string
  readonly $defs?: Definitions
  readonly type?: string
  readonly description?: string
  readonly enum?: ReadonlyArray<unknown>
  readonly anyOf?: ReadonlyArray<JsonSchema>
  readonly properties?: Definitions
  readonly required?: ReadonlyArray<string>
  readonly items?: JsonSchema | Array<JsonSchema>
  readonly minItems?: number
  readonly minimum?: number
  readonly maximum?: number
  /** Marks a string that is the text of a file. */
  readonly contentMediaType?: string
}

export type Definitions = Readonly<Record<string, JsonSchema>>

/** A recursive schema would otherwise have no end. */
const depthMax = 6

export const resolve = ({ $ref, ...schema }: JsonSchema, definitions: Definitions): JsonSchema =>
  $ref === undefined ? schema : { ...definitions[$ref.split("/").at(-1)!], ...schema }

/** The members of a union, including those of unions within it. */
export const variantsOf = (given: JsonSchema, definitions: Definitions): ReadonlyArray<JsonSchema> => {
  const schema = resolve(given, definitions)
  return schema.anyOf?.flatMap((member) => variantsOf(member, definitions)) ?? [schema]
}

/** The required fields that have only one possible value, such as `_tag`. */
export const tagsOf = ({ properties = {}, required = [] }: JsonSchema): ReadonlyArray<readonly [string, unknown]> =>
  required.flatMap((name) => properties[name]?.enum?.length === 1 ? [[name, properties[name].enum[0]] as const] : [])

export const titleOf = (schema: JsonSchema): string =>
  tagsOf(schema).map(([name, tag]) => typeof tag === "string" ? tag : `${name}: ${tag}`).join(" ")
  || Object.keys(schema.properties ?? {}).join(", ") || schema.enum?.slice(0, 4).join(" | ") || schema.type || "JSON"

/** Whether the schema's controls can show the value. */
export const fits = (schema: JsonSchema, value: unknown): boolean => {
  if (schema.enum !== undefined) return schema.enum.includes(value)
  if (schema.type === undefined) return true
  const type = value === null ? "null" : Array.isArray(value) ? "array" : typeof value
  if (type !== (schema.type === "integer" ? "number" : schema.type)) return false
  return !isObject(value)
    || (schema.required ?? []).every((name) => name in value) &&
      tagsOf(schema).every(([name, tag]) => value[name] === tag)
}

export const initialOf = (given: JsonSchema, definitions: Definitions, depth = 0): unknown => {
  if (depth > depthMax) return null
  const [schema = {}] = variantsOf(given, definitions)
  const inner = (part: JsonSchema = {}): unknown => initialOf(part, definitions, depth + 1)
  const { items, maximum = Infinity, minimum = 0, minItems = 0, properties, required = [] } = schema
  if (schema.enum !== undefined) return schema.enum[0]
  switch (schema.type) {
    case "string":
      return ""
    case "boolean":
      return false
    case "integer":
    case "number":
      return Math.min(Math.max(0, minimum), maximum)
    case "array":
      return Array.isArray(items) ? items.map(inner) : Array.from({ length: minItems }, () => inner(items))
    case "object":
      return Object.fromEntries(required.map((name) => [name, inner(properties?.[name])]))
    default:
      return null
  }
}
