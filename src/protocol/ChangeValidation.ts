/** Validates an immutable value at the cost of its differences from an earlier, valid one. */
import { Option, Schema, SchemaAST } from "effect"
import { guard, isPrimitive } from "./Validation.ts"

/** `before` is undefined if there is no earlier value. Both must be plain data. */
type Check = (value: unknown, before: unknown) => boolean
type Fields = { readonly [name: string]: unknown }

const noOptions: SchemaAST.ParseOptions = {}
const noFields: Fields = Object.create(null)

const isRecord = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value) && !(value instanceof Uint8Array)

const whole = (ast: SchemaAST.AST): Check => guard(Schema.make<unknown, unknown, never>(ast))

const list = (ast: SchemaAST.TupleType): Check => {
  if (ast.rest.length > 1) return whole(ast)
  const checks = ast.elements.map(({ type }) => compile(type))
  const more: Check = ast.rest.length === 0 ? () => false : compile(ast.rest[0]!.type)
  const least = ast.elements.filter(({ isOptional }) => !isOptional).length
  return (value, before) => {
    if (!Array.isArray(value) || value.length < least) return false
    const known: ReadonlyArray<unknown> = Array.isArray(before) ? before : []
    for (let at = 0; at < value.length; at++) {
      const old = at < known.length ? known[at] : undefined
      if (value[at] !== old && !(at < checks.length ? checks[at]! : more)(value[at], old)) return false
    }
    return true
  }
}

const struct = ({ propertySignatures }: SchemaAST.TypeLiteral): Check => {
  const fields = propertySignatures.map(({ isOptional, name, type }) => (
    { isOptional, name: name as string, check: compile(type) }
  ))
  return (value, before) => {
    if (!isRecord(value)) return false
    const known = isRecord(before) ? before : noFields
    for (const { check, isOptional, name } of fields) {
      const field = value[name]
      const old = known[name]
      if (field === undefined ? !isOptional : field !== old && !check(field, old)) return false
    }
    return true
  }
}

const record = ({ parameter, type }: SchemaAST.IndexSignature): Check => {
  const [isKey, check] = [whole(parameter), compile(type)]
  return (value, before) => {
    if (!isRecord(value)) return false
    const known = isRecord(before) ? before : noFields
    for (const name of Object.keys(value)) {
      const field = value[name]
      const old = known[name]
      if (field !== old && !check(field, old) && isKey(name, undefined)) return false
    }
    return true
  }
}

const literalOf = (ast: SchemaAST.AST, field: PropertyKey): SchemaAST.LiteralValue | undefined => {
  const type = ast._tag === "TypeLiteral" ? ast.propertySignatures.find(({ name }) => name === field) : undefined
  return type?.type._tag === "Literal" && !type.isOptional ? type.type.literal : undefined
}

/** The earlier value helps only if it is known to be of the same member: the only object, or one with the same tag. */
const union = ({ types }: SchemaAST.Union): Check => {
  const objects = types.filter((type) => !isPrimitive(type) && type._tag !== "UndefinedKeyword")
  const tag = (objects[0]?._tag === "TypeLiteral" ? objects[0].propertySignatures : []).find(({ name }) =>
    new Set([undefined, ...objects.map((type) => literalOf(type, name))]).size > objects.length
  )?.name as string | undefined
  const checks = types.map(compile)
  return (value, before) => {
    if (objects.length <= 1) return checks.some((check) => check(value, before))
    const same = tag !== undefined && isRecord(value) && isRecord(before) && value[tag] === before[tag]
      ? checks[types.findIndex((type) => value[tag] !== undefined && literalOf(type, tag) === value[tag])]
      : undefined
    return same?.(value, before) ?? checks.some((check) => check(value, undefined))
  }
}

const passes = (ast: SchemaAST.Refinement, value: unknown): boolean => Option.isNone(ast.filter(value, noOptions, ast))

/** Numbers that certainly pass, if the only filters are `int` and `between`. Most changed values are of this kind. */
const rangeOf = (
  ast: SchemaAST.AST
): { readonly min: number; readonly max: number; readonly isWhole: boolean } | null => {
  if (ast._tag === "NumberKeyword") return { min: -Infinity, max: Infinity, isWhole: false }
  if (ast._tag !== "Refinement") return null
  const [range, id] = [rangeOf(ast.from), ast.annotations[SchemaAST.SchemaIdAnnotationId]]
  if (id === Schema.IntSchemaId) return range && { ...range, isWhole: true }
  const { maximum, minimum } = Object(ast.annotations[SchemaAST.JSONSchemaAnnotationId])
  // A game can replace that annotation, so the filter has to confirm the bounds.
  if (range === null || id !== Schema.BetweenSchemaId || !passes(ast, minimum) || !passes(ast, maximum)) return null
  return { ...range, min: Math.max(range.min, minimum), max: Math.min(range.max, maximum) }
}

const compile = (ast: SchemaAST.AST): Check => {
  switch (ast._tag) {
    case "NumberKeyword":
      return (value) => typeof value === "number"
    case "Literal":
      return (value) => value === ast.literal
    case "Refinement": {
      const [from, range] = [compile(ast.from), rangeOf(ast)]
      const check: Check = (value, before) => from(value, before) && passes(ast, value)
      if (range === null) return check
      const { isWhole, max, min } = range
      return (value, before) =>
        (typeof value === "number" && value >= min && value <= max && (!isWhole || Number.isSafeInteger(value))) ||
        check(value, before)
    }
    case "TupleType":
      return list(ast)
    case "TypeLiteral":
      if (ast.propertySignatures.length > 0) return ast.indexSignatures.length === 0 ? struct(ast) : whole(ast)
      return ast.indexSignatures.length === 1 ? record(ast.indexSignatures[0]!) : whole(ast)
    case "Union":
      return union(ast)
    case "Suspend": {
      let check: Check | undefined
      return (value, before) => (check ??= compile(ast.f()))(value, before)
    }
    default:
      return whole(ast)
  }
}

/** Like `guard`, but it trusts the parts that the value shares with `before`. */
export const changeGuard = (schema: Schema.Schema.AnyNoContext): Check => {
  const [check, is] = [compile(Schema.typeSchema(schema).ast), guard(schema)]
  return (value, before) => check(value, before) || is(value)
}
