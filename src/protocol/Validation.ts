/**
 * Compiles schemas into fast checks. Incoming messages are already plain data, so if a schema transforms nothing it is
 * enough to validate them in place, which takes a twentieth of the time of decoding and allocates nothing. A value that
 * fails the check goes through the schema's own decoder, which reports the error or strips extra fields.
 */
import { Either, type ParseResult, Schema, type SchemaAST } from "effect"
import { exactly, isWithin, passes, rangeOf } from "./Filters.ts"
import { isRecord } from "./Records.ts"

type Check = (value: unknown) => boolean
/** Compiles the parts of a schema. */
type Compiler = (ast: SchemaAST.AST) => Check | null
const always: Check = () => true
const hasOwn = Object.prototype.hasOwnProperty

const isBytes: Check = (value) => value instanceof Uint8Array

/** Returns null if the schema needs its full decoder. */
const compileWith = (inner: Compiler, ast: SchemaAST.AST): Check | null => {
  switch (ast._tag) {
    case "Literal":
      return (value) => value === ast.literal
    case "StringKeyword":
      return (value) => typeof value === "string"
    case "NumberKeyword":
      return (value) => typeof value === "number"
    case "BooleanKeyword":
      return (value) => typeof value === "boolean"
    case "UnknownKeyword":
    case "AnyKeyword":
      return always
    case "Declaration":
      return ast === Schema.Uint8ArrayFromSelf.ast ? isBytes : null
    case "Refinement":
      return refined(inner, ast)
    case "TupleType":
      return tuple(inner, ast)
    case "TypeLiteral":
      return ast.indexSignatures.length > 0 ? record(inner, ast) : struct(inner, ast)
    case "Union":
      return union(inner, ast)
    case "Suspend":
      return suspended(inner, ast)
    default:
      return null
  }
}

const all = (inner: Compiler, asts: ReadonlyArray<SchemaAST.AST>): ReadonlyArray<Check> | null => {
  const checks = asts.map(inner)
  return checks.includes(null) ? null : checks as ReadonlyArray<Check>
}

const refined = (inner: Compiler, ast: SchemaAST.Refinement): Check | null => {
  const from = inner(ast.from)
  const range = rangeOf(ast)
  // The filter that stands for a foreign schema has to refuse extra fields itself.
  const options = inner === compileExact ? exactly : undefined
  return from && ((value) => (range !== null && isWithin(range, value)) || (from(value) && passes(ast, value, options)))
}

const tuple = (inner: Compiler, { elements, rest }: SchemaAST.TupleType): Check | null => {
  const checks = all(inner, elements.map(({ type }) => type))
  const more = all(inner, rest.map(({ type }) => type))
  if (checks === null || more === null || more.length > 1) return null
  const [each] = more
  const least = elements.filter(({ isOptional }) => !isOptional).length
  return (value) => {
    if (!Array.isArray(value) || value.length < least) return false
    if (each === undefined && value.length > checks.length) return false
    for (let i = 0; i < value.length; i++) if (!(checks[i] ?? each!)(value[i])) return false
    return true
  }
}

const struct = (inner: Compiler, { propertySignatures }: SchemaAST.TypeLiteral): Check | null => {
  // A struct without fields accepts any value, so leave it to the decoder.
  if (propertySignatures.length === 0 || propertySignatures.some(({ name }) => typeof name !== "string")) return null
  const checks = all(inner, propertySignatures.map(({ type }) => type))
  if (checks === null) return null
  const names = propertySignatures.map(({ name }) => name as string)
  const optional = propertySignatures.map(({ isOptional }) => isOptional)
  return (value) => {
    if (!isRecord(value)) return false
    let known = 0
    for (let i = 0; i < checks.length; i++) {
      const field = value[names[i]!]
      if (field === undefined && !hasOwn.call(value, names[i]!)) {
        if (!optional[i]) return false
      } else if (checks[i]!(field)) known++
      else return false
    }
    for (const _ in value) known--
    return known === 0
  }
}

const record = (inner: Compiler, { indexSignatures, propertySignatures }: SchemaAST.TypeLiteral): Check | null => {
  const [signature, ...others] = indexSignatures
  if (signature === undefined || others.length > 0 || propertySignatures.length > 0) return null
  const key = inner(signature.parameter)
  const field = inner(signature.type)
  if (key === null || field === null) return null
  return (value) => {
    if (!isRecord(value)) return false
    for (const name in value) if (!key(name) || !field(value[name])) return false
    return true
  }
}

/** The literal value of an object schema's `_tag`, if it has one. */
const tagOf = (ast: SchemaAST.AST): SchemaAST.LiteralValue | undefined => {
  if (ast._tag !== "TypeLiteral") return undefined
  const type = ast.propertySignatures.find(({ name }) => name === "_tag")?.type
  return type?._tag === "Literal" ? type.literal : undefined
}

export const isPrimitive = (ast: SchemaAST.AST): boolean => {
  switch (ast._tag) {
    case "Literal":
    case "StringKeyword":
    case "NumberKeyword":
    case "BooleanKeyword":
      return true
    case "Declaration":
      return ast === Schema.Uint8ArrayFromSelf.ast
    case "Refinement":
      return isPrimitive(ast.from)
    case "Union":
      return ast.types.every(isPrimitive)
    default:
      return false
  }
}

/** Whether the schema refuses everything that passes the check of `other`: it needs an array, or a field that is missing. */
const refuses = (ast: SchemaAST.AST, other: SchemaAST.AST): boolean => {
  if (other._tag !== "TypeLiteral") return false
  if (ast._tag !== "TypeLiteral") return ast._tag === "TupleType"
  return other.indexSignatures.length === 0 &&
    ast.propertySignatures.some(({ isOptional, name, type }) =>
      !isOptional && isPrimitive(type) && other.propertySignatures.every((field) => field.name !== name)
    )
}

const union = (inner: Compiler, { types }: SchemaAST.Union): Check | null => {
  const tags = types.map(tagOf)
  if (tags.every((tag) => tag !== undefined) && new Set(tags).size === tags.length) {
    const byTag = new Map<unknown, Check | null>(tags.map((tag, i) => [tag, inner(types[i]!)]))
    return (value) => isRecord(value) && (byTag.get(value["_tag"])?.(value) ?? false)
  }
  // With several object types, the decoder picks the first that fits and strips extra fields, which a check cannot
  // imitate. So no member may accept the values of a later one.
  const objects = types.filter((type) => !isPrimitive(type))
  if (!objects.every((type, at) => objects.slice(at + 1).every((later) => refuses(type, later)))) return null
  const checks = all(inner, types)
  return checks && some(checks)
}

const some = (checks: ReadonlyArray<Check>): Check => (value) => {
  for (const check of checks) if (check(value)) return true
  return false
}

const suspended = (inner: Compiler, ast: SchemaAST.Suspend): Check => {
  let check: Check | null | undefined
  return (value) => {
    check ??= inner(ast.f())
    return check !== null && check(value)
  }
}

/** Many messages have parts in common, and a check for each use would take megabytes. */
const compiled = new WeakMap<SchemaAST.AST, Check | null>()

const compile: Compiler = (ast) => {
  if (!compiled.has(ast)) compiled.set(ast, compileWith(compile, ast))
  return compiled.get(ast) ?? null
}

/** To Effect, a date, a map or a byte array is also a record. Encoding it as one would lose its content. */
export const isBuiltIn: Check = (value) =>
  typeof value === "object" && value?.constructor !== Object &&
  Object.prototype.toString.call(value) !== "[object Object]"

const compileExact = (ast: SchemaAST.AST): Check => {
  const check = compileWith(compileExact, ast) ?? (ast._tag === "Union"
    ? some(ast.types.map(compileExact))
    : Schema.is(Schema.make(ast), exactly))
  return ast._tag === "TypeLiteral" ? (value) => !isBuiltIn(value) && check(value) : check
}

/** Like `Schema.decodeUnknownEither`, but returns an already valid value itself instead of a copy. */
export const decoder = <A, I>(
  schema: Schema.Schema<A, I>
): (value: unknown) => Either.Either<A, ParseResult.ParseError> => {
  const check = compile(schema.ast)
  if (check === null) return Schema.decodeUnknownEither(schema)
  // Effect builds its parser on first use and keeps it. Most schemas never need one.
  return (value) => check(value) ? Either.right(value as A) : Schema.decodeUnknownEither(schema)(value)
}

/** Like `Schema.is`, but rejects values with extra fields, and built-in objects in the place of a struct or record. */
export const exactGuard = <A, I>(schema: Schema.Schema<A, I>): (value: unknown) => boolean =>
  compileExact(Schema.typeSchema(schema).ast)

const guardWith = <A, I>(schema: Schema.Schema<A, I>, exact: boolean): (value: unknown) => value is A => {
  const check = compile(Schema.typeSchema(schema).ast)
  let is: Check | undefined
  return (value): value is A => {
    if (check?.(value) === true) return true
    is ??= Schema.is(schema, { exact })
    return is(value)
  }
}

/** A faster `Schema.is`. */
export const guard = <A, I>(schema: Schema.Schema<A, I>): (value: unknown) => value is A => guardWith(schema, true)

/** Like `guard`, for a game's state. Its `undefined` fields are removed, so a field that allows that value may be missing. */
export const stateGuard = <A, I>(schema: Schema.Schema<A, I>): (value: unknown) => value is A =>
  guardWith(schema, false)
