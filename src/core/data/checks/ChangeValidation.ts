/** Validates an immutable value at the cost of its differences from an earlier, valid one. */
import type { Schema, SchemaAST } from "effect"
import { isWithin, passes, rangeOf } from "../../../protocol/Filters.ts"
import { foreignOf } from "../../../protocol/ForeignMark.ts"
import { exactGuardOf, guardOf, typeOf } from "../../../protocol/PlainForm.ts"
import { isRecord } from "../../../protocol/Records.ts"
import { isBuiltIn, isPrimitive, stateGuard } from "../../../protocol/Validation.ts"
import { counterpart, fieldOf, keysToCheck, movesOf, narrowed, noEntries, noFields } from "./Counterparts.ts"

/** For each part of a schema, the objects that have passed it. Checks of values that have objects in common share it. */
export type Passed = Map<SchemaAST.AST, Set<unknown>>

/** `before` is undefined if there is no earlier value. */
type Check = (value: unknown, before: unknown, passed?: Passed) => boolean

const whole = (ast: SchemaAST.AST, isExact: boolean): Check => {
  const is = (isExact ? exactGuardOf : guardOf)(ast)
  return (value) => is(value)
}

const list = (ast: SchemaAST.TupleType, isExact: boolean): Check => {
  const checks = ast.elements.map(({ type }) => compile(type, isExact))
  const more: Check = ast.rest.length === 0 ? () => false : compile(ast.rest[0]!.type, isExact)
  const least = ast.elements.filter(({ isOptional }) => !isOptional).length
  const isFlat = ast.rest.every(({ type }) => isCheap(type))
  const isUniform = ast.elements.every(({ type }) => type === ast.rest[0]?.type)
  return (value, before, passed) => {
    if (!Array.isArray(value) || value.length < least) return false
    const known = Array.isArray(before) ? before : noEntries
    const { fresh, gone } = isUniform ? narrowed(known, value) : { fresh: value, gone: known }
    const moves = isUniform && !isFlat ? movesOf(gone, fresh) : null
    for (let at = 0; at < fresh.length; at++) {
      const old = counterpart(gone, moves, at)
      if (fresh[at] === old && old !== undefined) continue
      if (!(at < checks.length ? checks[at]! : more)(fresh[at], old, passed)) return false
    }
    return true
  }
}

const struct = ({ propertySignatures }: SchemaAST.TypeLiteral, isExact: boolean): Check => {
  const fields = propertySignatures.map(({ isOptional, name, type }) => (
    { isOptional, name: name as string, check: compile(type, isExact), range: rangeOf(type) }
  ))
  return (value, before, passed) => {
    if (!isRecord(value)) return false
    const known = isRecord(before) ? before : noFields
    let count = 0
    for (const { check, isOptional, name, range } of fields) {
      const field = value[name]
      if (field === undefined && !Object.hasOwn(value, name)) {
        if (isOptional || check(undefined, undefined)) continue
        return false
      }
      count++
      // Checking a number again is cheaper than looking up its earlier value.
      if (range !== null && isWithin(range, field)) continue
      const old = fieldOf(known, name)
      if ((old === undefined || field !== old) && !check(field, old, passed)) return false
    }
    if (!isExact) return true
    for (const _ in value) count--
    return count === 0 && !isBuiltIn(value)
  }
}

const record = ({ parameter, type }: SchemaAST.IndexSignature, isExact: boolean): Check => {
  const isKey = whole(parameter, isExact)
  const check = compile(type, isExact)
  return (value, before, passed) => {
    if (!isRecord(value) || (isExact && isBuiltIn(value))) return false
    const known = isRecord(before) ? before : noFields
    for (const name of keysToCheck(known, value)) {
      const field = value[name]
      const old = fieldOf(known, name)
      if (field === old && old !== undefined) continue
      if (isExact && old === undefined && !isKey(name, undefined)) return false
      if (!check(field, old, passed) && (isExact || isKey(name, undefined))) return false
    }
    return true
  }
}

const fieldsOf = (ast: SchemaAST.AST | undefined): ReadonlyArray<SchemaAST.PropertySignature> =>
  ast?._tag === "Refinement" ? fieldsOf(ast.from) : ast?._tag === "TypeLiteral" ? ast.propertySignatures : []

const literalOf = (ast: SchemaAST.AST, field: PropertyKey): SchemaAST.LiteralValue | undefined => {
  const type = fieldsOf(ast).find(({ name }) => name === field)
  return type?.type._tag === "Literal" && !type.isOptional ? type.type.literal : undefined
}

/** The earlier value helps only if it is known to be of the same member: the only object, or one with the same tag. */
const union = ({ types }: SchemaAST.Union, isExact: boolean): Check => {
  const objects = types.filter((type) => !isPrimitive(type) && type._tag !== "UndefinedKeyword")
  const tag = fieldsOf(objects[0]).find(({ name }) =>
    new Set([undefined, ...objects.map((type) => literalOf(type, name))]).size > objects.length
  )?.name as string | undefined
  const checks = types.map((type) => compile(type, isExact))
  const byTag = new Map<unknown, Check>(
    objects.map((type) => [tag && literalOf(type, tag), checks[types.indexOf(type)]!])
  )
  return (value, before, passed) => {
    if (tag !== undefined && isRecord(value)) {
      const known = isRecord(before) && value[tag] === before[tag] ? before : undefined
      return byTag.get(value[tag])?.(value, known, passed) ?? false
    }
    for (const check of checks) if (check(value, objects.length <= 1 ? before : undefined, passed)) return true
    return false
  }
}

const refined = (ast: SchemaAST.Refinement, isExact: boolean): Check => {
  const foreign = foreignOf(ast)
  if (foreign !== undefined) return (value, before) => foreign.accepts(value, isExact, before)
  const from = build(ast.from, isExact)
  const range = rangeOf(ast)
  return (value, before, passed) =>
    (range !== null && isWithin(range, value)) || (from(value, before, passed) && passes(ast, value))
}

const build = (ast: SchemaAST.AST, isExact: boolean): Check => {
  switch (ast._tag) {
    case "NumberKeyword":
      return (value) => typeof value === "number"
    case "StringKeyword":
      return (value) => typeof value === "string"
    case "Literal":
      return (value) => value === ast.literal
    case "Refinement":
      return refined(ast, isExact)
    case "TupleType":
      return ast.rest.length > 1 ? whole(ast, isExact) : list(ast, isExact)
    case "TypeLiteral": {
      const { indexSignatures: signatures, propertySignatures: fields } = ast
      if (fields.length === 0 && signatures.length === 1) return record(signatures[0]!, isExact)
      const isStruct = fields.length > 0 && signatures.length === 0 &&
        fields.every(({ name }) => typeof name === "string")
      return isStruct ? struct(ast, isExact) : whole(ast, isExact)
    }
    case "Union":
      return union(ast, isExact)
    case "Suspend": {
      let check: Check | undefined
      return (value, before, passed) => {
        check ??= compile(ast.f(), isExact)
        return check(value, before, passed)
      }
    }
    default:
      return whole(ast, isExact)
  }
}

/** Whether checking a value takes about as long as looking it up. */
const isCheap = (ast: SchemaAST.AST): boolean => {
  if (ast._tag === "Refinement") return rangeOf(ast) !== null
  if (ast._tag === "Union") return ast.types.every(isCheap)
  if (ast._tag !== "TypeLiteral") return isPrimitive(ast)
  return ast.indexSignatures.length === 0 && ast.propertySignatures.every(({ type }) => isCheap(type))
}

const compile = (ast: SchemaAST.AST, isExact: boolean): Check => {
  const check = build(ast, isExact)
  if (!isExact || ast._tag === "Union" || isPrimitive(ast) || isCheap(ast)) return check
  return (value, before, passed) => {
    const known = passed?.get(ast) ?? passed?.set(ast, new Set()).get(ast)
    if (known?.has(value) === true) return true
    if (!check(value, before, passed)) return false
    known?.add(value)
    return true
  }
}

const guards = (isExact: boolean): (schema: Schema.Schema.AnyNoContext) => Check => {
  const compiled = new WeakMap<object, Check>()
  const checkOf = (schema: Schema.Schema.AnyNoContext): Check => {
    const check = compile(typeOf(schema), isExact)
    const is = isExact ? exactGuardOf(typeOf(schema)) : stateGuard(schema)
    return (value, before, passed) =>
      (value === before && value !== undefined) || check(value, before, passed) || is(value)
  }
  return (schema) => compiled.get(schema) ?? compiled.set(schema, checkOf(schema)).get(schema)!
}

/** Like `stateGuard` for plain data, but it trusts the parts that the value shares with `before`. */
export const changeGuard = /* @__PURE__ */ guards(false)

/** The same for `exactGuard`. Here too, a field that may be `undefined` may be missing. */
export const exactChangeGuard = /* @__PURE__ */ guards(true)
