/**
 * Checks that a foreign schema accepts a value without changing it, at the cost of the value's differences from an earlier one.
 * A union accepts whatever one of its members does, whereas the libraries take the first member that fits after stripping.
 */
import type { StandardSchemaV1 } from "@standard-schema/spec"
import { fieldOf, keysToCheck, narrowed, noEntries, noFields } from "../../core/data/checks/Counterparts.ts"
import { isContainer } from "../../core/data/StateHash.ts"
import { isWithin } from "../../protocol/Filters.ts"
import { isUnchanged, orNull, Problem, validate } from "./Library.ts"
import { type Fields, isPlainRecord, isSpecialKey, type Structure, structureOf } from "./Structure.ts"

/** `before` is undefined, or a value that the schema accepts. */
type Check = (value: unknown, before?: unknown) => boolean

type Of<Kind> = Extract<Structure, { readonly kind: Kind }>

const fieldsCheck = ({ absent, keyOf, named, others }: Fields, whole: Check): Check => {
  const fields = Array.from(named, ([name, schema]) => {
    const structure = structureOf(schema)
    const range = structure?.kind === "scalar" ? structure.range ?? null : null
    return { name, range, check: acceptanceOf(schema), mayBeMissing: null as boolean | null }
  })
  const other = others && acceptanceOf(others)
  return (value, before) => {
    if (!isPlainRecord(value)) return whole(value)
    const known = isPlainRecord(before) ? before : noFields
    let count = 0
    for (const field of fields) {
      const part = value[field.name]
      // Checking a number again is cheaper than looking up its earlier value.
      if (field.range !== null && isWithin(field.range, part)) count++
      else if (Object.hasOwn(value, field.name)) {
        count++
        const old = fieldOf(known, field.name)
        if ((old === undefined || part !== old) && !field.check(part, old)) return false
      } else {
        field.mayBeMissing ??= absent?.(field.name) === undefined
        if (!field.mayBeMissing) return false
      }
    }
    if (other === null) {
      for (const _ in value) count--
      return count === 0
    }
    for (const key of keysToCheck(known, value)) {
      const old = fieldOf(known, key)
      if (named.has(key) || (old !== undefined && value[key] === old)) continue
      if (isSpecialKey(key)) return whole(value)
      const kept = old === undefined && keyOf ? keyOf(key) : key
      if (kept instanceof Problem || String(kept) !== key || !other(value[key], old)) return false
    }
    return true
  }
}

const listCheck = ({ items, others }: Of<"list">, whole: Check): Check => {
  const checks = items.map(acceptanceOf)
  const other = others && acceptanceOf(others)
  return (value, before) => {
    if (!Array.isArray(value) || value.length < checks.length) return whole(value)
    const known = Array.isArray(before) ? before : noEntries
    const { fresh, gone } = checks.length === 0 ? narrowed(known, value) : { fresh: value, gone: known }
    for (let at = 0; at < fresh.length; at++) {
      const old = at < gone.length ? gone[at] : undefined
      if (old !== undefined && fresh[at] === old) continue
      if (!(at < checks.length ? checks[at] : other)?.(fresh[at], old)) return false
    }
    return true
  }
}

/** A quick test, which passes every container that the schema accepts. */
const resemblanceOf = (schema: StandardSchemaV1): Check => {
  const structure = structureOf(schema)
  if (structure === null || structure.transforms || structure.kind === "union") return () => true
  if (structure.kind === "wrapper") return resemblanceOf(structure.inner)
  if (structure.kind === "scalar") return () => false
  if (structure.kind === "list") return Array.isArray
  const tags = [...structure.named].filter(([, field]) => (structureOf(field) as Of<"scalar"> | null)?.isTag)
    .map(([name, field]) => [name, acceptanceOf(field)] as const)
  return (value) => !Array.isArray(value) && tags.every(([name, check]) => check(Reflect.get(value as object, name)))
}

/** The earlier value helps only if it is known to be of the same member, because it resembles no other. */
const unionCheck = ({ members }: Of<"union">): Check => {
  const all = members.map((member) => ({ check: acceptanceOf(member), resembles: resemblanceOf(member) }))
  return (value, before) => {
    const earlier = isContainer(before) ? all.filter(({ resembles }) => resembles(before)) : []
    const known = earlier.length === 1 ? earlier[0] : undefined
    return known?.check(value, before) === true ||
      all.some((member) => member !== known && (!isContainer(value) || member.resembles(value)) && member.check(value))
  }
}

const partsCheck = (structure: Structure, whole: Check): Check => {
  switch (structure.kind) {
    case "fields":
      return fieldsCheck(structure, whole)
    case "list":
      return listCheck(structure, whole)
    case "union":
      return unionCheck(structure)
    case "wrapper": {
      const inner = acceptanceOf(structure.inner)
      return (value, before) => value == null ? whole(value) : inner(value, before)
    }
    case "scalar": {
      const { range } = structure
      return range ? (value) => isWithin(range, value) || whole(value) : whole
    }
  }
}

/** The libraries give a refinement a copy, which it may sort. */
const shallowCopy = (value: unknown): unknown =>
  Array.isArray(value) ? value.slice() : isPlainRecord(value) ? { ...value } : value

const build = (schema: StandardSchemaV1): Check => {
  const whole: Check = (value) => isUnchanged(value, validate(schema, value))
  const structure = structureOf(schema)
  if (structure === null || structure.transforms) return whole
  const parts = partsCheck(structure, whole)
  const { finish } = structure
  if (finish === undefined) return parts
  // What a refinement throws is for its library to report.
  return (value, before) =>
    parts(value, before) && orNull(() => isUnchanged(value, finish(shallowCopy(value)))) === true
}

const checks = /* @__PURE__ */ new WeakMap<StandardSchemaV1, Check>()

/** A check is built when it is first used, because a schema may contain itself. */
export const acceptanceOf = (schema: StandardSchemaV1): Check => {
  let check: Check | undefined
  const lazy: Check = (value, before) => {
    check ??= build(schema)
    return check(value, before)
  }
  return checks.get(schema) ?? checks.set(schema, lazy).get(schema)!
}
