/**
 * Computes a foreign schema's output for a move's argument. Unlike the libraries, it refuses a field that they would strip, so
 * a union passes over a member that has too few fields.
 */
import type { StandardSchemaV1 } from "@standard-schema/spec"
import { fieldOf } from "../../core/data/checks/Counterparts.ts"
import { isContainer } from "../../core/data/StateHash.ts"
import { orNull, type Path, Problem, replaced, unexpected, validate } from "./Library.ts"
import { type Fields, isPlainRecord, isSpecialKey, type Structure, structureOf } from "./Structure.ts"

/** The fields that a record of the value has, and the same record of the output lacks. */
function* droppedFrom(value: unknown, output: unknown): Iterable<Path> {
  if (value === output || !isContainer(value) || !isContainer(output)) return
  if (Array.isArray(value) !== Array.isArray(output)) return
  for (const [key, part] of Object.entries(value)) {
    if (!Object.hasOwn(output, key)) yield [key]
    else for (const path of droppedFrom(part, Reflect.get(output, key))) yield [key, ...path]
  }
}

/** A transform may drop a field too. The schema has stripped it if it accepts anything in its place. */
const parseWhole = (schema: StandardSchemaV1, value: unknown): unknown => {
  const output = validate(schema, value)
  if (output instanceof Problem) return output
  for (const path of droppedFrom(value, output)) {
    const isIgnored = orNull(() => !(validate(schema, replaced(value, path, Symbol())) instanceof Problem))
    if (isIgnored) return new Problem(unexpected, path)
  }
  return output
}

const parseFields = ({ absent, keyOf, named, others }: Fields, value: Readonly<Record<string, unknown>>): unknown => {
  const entries: Array<readonly [unknown, unknown]> = []
  // The output keeps the order of the value's keys, as it does with a schema that changes nothing.
  for (const key of new Set([...Object.keys(value), ...named.keys()])) {
    const schema = named.get(key) ?? others
    if (schema === null) return new Problem(unexpected, [key])
    const kept = keyOf ? keyOf(key) : key
    if (kept instanceof Problem) return kept.under(key)
    const part = fieldOf(value, key)
    const output = part === undefined ? absent?.(key) : parsePart(schema, part)
    if (output instanceof Problem) return output.under(key)
    if (output !== undefined) entries.push([kept, output])
  }
  return Object.fromEntries(entries)
}

/** Undefined if the value is one for the library. */
const parserOf = (structure: Structure, value: unknown): (() => unknown) | undefined => {
  switch (structure.kind) {
    case "fields":
      if (!isPlainRecord(value) || (structure.others && Object.keys(value).some(isSpecialKey))) return undefined
      return () => parseFields(structure, value)
    case "list":
      if (!Array.isArray(value) || value.length < structure.items.length) return undefined
      return () => {
        const outputs = value.map((item, at) => {
          const schema = structure.items[at] ?? structure.others
          return schema === null ? new Problem(unexpected) : parsePart(schema, item)
        })
        const at = outputs.findIndex((output) => output instanceof Problem)
        return at < 0 ? outputs : (outputs[at] as Problem).under(at)
      }
    case "union":
      return () => {
        let problem = new Problem("is invalid")
        for (const member of structure.members) {
          const output = parsePart(member, value)
          if (!(output instanceof Problem)) return output
          if (output.message === unexpected) problem = output
        }
        return problem
      }
    case "wrapper":
      return value == null ? undefined : () => parsePart(structure.inner, value)
    case "scalar":
      return undefined
  }
}

const parsePart = (schema: StandardSchemaV1, value: unknown): unknown => {
  const structure = structureOf(schema)
  const parser = structure && parserOf(structure, value)
  if (!parser) return parseWhole(schema, value)
  const output = parser()
  return output instanceof Problem || structure.finish === undefined ? output : structure.finish(output)
}

/** The output, or a `Problem`, which is in the library's own words if it refuses the value too. */
export const parse = (schema: StandardSchemaV1, value: unknown): unknown => {
  const output = parsePart(schema, value)
  if (!(output instanceof Problem) || output.message === unexpected) return output
  const own = validate(schema, value)
  return own instanceof Problem ? own : output
}
