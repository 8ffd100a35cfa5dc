/**
 * ArkType accepts and keeps fields that a schema does not name, so its output does not reveal them. Its JSON Schema does. An
 * object that names fields allows others only through `additionalProperties` or `patternProperties`.
 */
import { isContainer } from "../../core/data/StateHash.ts"
import type { Json } from "../../protocol/Outline.ts"
import { orNull, Problem, unexpected } from "./Library.ts"

const matches = (pattern: string, text: string): boolean | null => orNull(() => new RegExp(pattern).test(text))

const isOfType = (type: string, value: unknown): boolean =>
  type === "integer"
    ? Number.isInteger(value)
    : type === (value === null ? "null" : Array.isArray(value) ? "array" : typeof value)

/** The schemas that this object or array schema gives to a part. */
const partsAt = (json: Json, key: string, isItem: boolean): ReadonlyArray<Json> => {
  const { additionalItems, additionalProperties, items, patternProperties = {}, properties = {} } = json
  const named = isItem ? [Array.isArray(items) ? items[Number(key)] ?? additionalItems : items] : [
    ...Object.hasOwn(properties, key) ? [properties[key]] : [],
    ...Object.keys(patternProperties).filter((one) => matches(one, key) ?? true).map((one) => patternProperties[one])
  ]
  return (named.length > 0 ? named : [additionalProperties]).filter(Boolean).map(Object)
}

const isClosed = ({ additionalProperties, patternProperties, properties }: Json): boolean =>
  Boolean(additionalProperties === false || patternProperties || Object.keys(properties ?? {}).length > 0)

/** Returns a function that finds the first unnamed field in a value which the library has accepted. */
export const unnamedFieldFinder = (root: Json): (value: unknown) => Problem | null => {
  const referred = (pointer: string): Json =>
    pointer.split("/").slice(1).reduce((json: object, step) => {
      return Reflect.get(json, decodeURIComponent(step).replaceAll("~1", "/").replaceAll("~0", "~")) ?? {}
    }, root)

  /** The schema and all that apply together with it. */
  const flattened = (json: Json): ReadonlyArray<Json> =>
    [json].concat(...[...json.$ref ? [referred(json.$ref)] : [], ...json.allOf ?? []].map(flattened))

  /** Whether the value could be of this member of a union. JSON Schema has no refinements, so it can only rule members out. */
  const mayFit = (member: Json, value: unknown): boolean =>
    flattened(member).every((json) => {
      const { anyOf = json.oneOf, pattern, required = [], type } = json
      if (anyOf?.some((one) => mayFit(one, value)) === false) return false
      if (value instanceof Uint8Array || value === undefined) return true
      if (type !== undefined && ![type].flat().some((one) => isOfType(one, value))) return false
      if (isContainer(value)) {
        return required.every((name) => name in value) &&
          Object.entries(value).every(([key, part]) =>
            partsAt(json, key, Array.isArray(value)).every((one) => mayFit(one, part))
          )
      }
      if (("const" in json ? [json.const] : json.enum)?.includes(value) === false) return false
      if (typeof value === "string") return pattern === undefined || matches(pattern, value) !== false
      return typeof value !== "number" || (value >= (json.minimum ?? value) && value <= (json.maximum ?? value) &&
        value > (json.exclusiveMinimum ?? -Infinity) && value < (json.exclusiveMaximum ?? Infinity))
    })

  /** All of `schemas` apply to the value. The unions among the first `resolved` have had their member added. */
  const find = (schemas: ReadonlyArray<Json>, value: unknown, resolved = 0): Problem | null => {
    if (!isContainer(value) || schemas.length === 0) return null
    const at = schemas.findIndex((json, index) => index >= resolved && (json.anyOf ?? json.oneOf) !== undefined)
    const members = schemas[at]?.anyOf ?? schemas[at]?.oneOf
    if (members !== undefined) {
      const fitting = members.filter((member) => mayFit(member, value))
      const problems = (fitting.length > 0 ? fitting : members)
        .map((member) => find([...schemas, ...flattened(member)], value, at + 1))
      return problems.includes(null) ? null : problems[0] ?? null
    }
    const isList = Array.isArray(value)
    for (const [key, part] of Object.entries(value)) {
      const parts = schemas.flatMap((json) => partsAt(json, key, isList))
      const isUnnamed = parts.length === 0 && !isList && part !== undefined && schemas.some(isClosed)
      const problem = isUnnamed ? new Problem(unexpected) : isContainer(part) && find(parts.flatMap(flattened), part)
      if (problem) return problem.under(key)
    }
    return null
  }

  const top = flattened(root)
  return (value) => find(top, value)
}
