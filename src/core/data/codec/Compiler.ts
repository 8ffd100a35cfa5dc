/** Compiles a schema, or its description, into the parts of a `Codec`. It needs no Effect. */
import type { SchemaAST } from "effect"
import { type Foreign, foreignOf } from "../../../protocol/ForeignMark.ts"
import { depthMax } from "../../../protocol/Frame.ts"
import { isRare, type Packing, packingOf } from "../../../protocol/Wire.ts"
import { hash } from "../StateHash.ts"
import { type BitReader, type BitWriter, Unreadable } from "./Bits.ts"
import { list, record } from "./Edited.ts"
import { foreign } from "./Foreign.ts"
import { float, stepped, whole, withSignedZero } from "./Numbers.ts"
import { type Part, readChange, writeChange } from "./Part.ts"
import { type Field, struct } from "./Structs.ts"
import { literal, text } from "./Texts.ts"
import type { CodecTools } from "./Tools.ts"
import { guardsOf, literalsOf, union } from "./Unions.ts"

export interface Codec<A> {
  /** A 32-bit hash of the encoding. Compare it before the first message: codecs with equal hashes are compatible. */
  readonly hash: number
  /**
   * Appends the value, as a delta if `base` is given. An unchanged value takes one bit. Returns whether the value
   * differs from the base.
   * @throws TypeError for values that do not match the schema, where that is detected.
   */
  readonly write: (out: BitWriter, value: A, base?: A) => boolean
  /**
   * Reads a value, given the base it was written with. Unchanged parts are shared with the base. Throws on invalid
   * data, so call it inside `readAll`.
   */
  readonly read: (from: BitReader, base?: A) => A
  /**
   * The value as the reader will decode it, with quantised numbers rounded (see `Wire`). Anything that both ends
   * compute must start from this.
   */
  readonly held: (value: A) => A
  /** @internal Like `held`, given that it returns `known` for `before`. Absent if nothing is rounded. */
  readonly heldAfter?: (value: A, before: Partial<A>, known: Partial<A>) => A
}

export interface CodecOptions {
  readonly isExact?: boolean
  readonly isView?: boolean
}

/** Increase it whenever the encoding `stored` changes. */
const layout = 1

/** See `compile`. `ast` may also be a description, if the `tools` are those for one. */
export const compileWith = <A>(
  tools: CodecTools,
  ast: SchemaAST.AST,
  { isExact = false, isView = false }: CodecOptions
): Codec<A> => {
  const part: Part<A> = partOf(ast, { tools, isExact, isView, suspended: new Map() })
  return {
    hash: hash([layout, part.shape]),
    write: (out, value, base) =>
      base === undefined ? part.write(out, value, base) : writeChange(part, out, value, base),
    read: (from, base) => base === undefined ? part.read(from, base) : readChange(part, from, base),
    held: (value) => part.held === undefined ? value : part.held(value),
    ...(part.held !== undefined && { heldAfter: part.held as NonNullable<Codec<A>["heldAfter"]> })
  }
}

interface Within {
  readonly tools: CodecTools
  readonly isExact: boolean
  readonly isView: boolean
  /** The placeholders for the recursive schemas being compiled. */
  readonly suspended: Map<SchemaAST.AST, Part>
}

const literalPart = (values: ReadonlyArray<unknown>, { isExact }: Within): Part =>
  isExact && values.includes(0) ? withSignedZero(literal(values)) : literal(values)

const partOf = (ast: SchemaAST.AST, within: Within): Part => {
  const literals = literalsOf(ast)
  if (literals !== null) return literalPart(literals, within)
  const wrapped = within.isView ? foreignOf(ast) : undefined
  if (wrapped?.outline) return outlined(wrapped.outline, wrapped, within)
  switch (ast._tag) {
    case "NumberKeyword":
    case "Refinement":
      return refined(ast, within)
    case "StringKeyword":
      return text
    case "TupleType":
      return tuple(ast, within)
    case "TypeLiteral":
      return structOrRecord(ast, within)
    case "Union":
      return unionOf(ast.types, within)
    case "Suspend":
      return suspended(ast.f(), within)
    case "Transformation":
      return isPlain(ast.to) ? partOf(ast.to, within) : foreign(ast, within.tools)
    default:
      return foreign(ast, within.tools)
  }
}

/** Whether the schema's values are plain data, as opposed to dates or class instances built from it. */
const isPlain = (ast: SchemaAST.AST): boolean => {
  switch (ast._tag) {
    case "Declaration":
      return false
    case "Refinement":
      return isPlain(ast.from)
    case "Transformation":
      return isPlain(ast.to)
    case "TupleType":
      return [...ast.elements, ...ast.rest].every(({ type }) => isPlain(type))
    case "TypeLiteral":
      return [...ast.propertySignatures, ...ast.indexSignatures].every(({ type }) => isPlain(type))
    case "Union":
      return ast.types.every(isPlain)
    default:
      return true
  }
}

// --- numbers and filters ---------------------------------------------------------------------------------------------

/** `Schema.JSONSchemaAnnotationId`, the annotation in which filters declare their bounds. */
const jsonSchema = Symbol.for("effect/annotation/JSONSchema")

const refined = (ast: SchemaAST.AST, within: Within): Part => {
  const filters: Array<SchemaAST.Refinement> = []
  let inner = ast
  for (; inner._tag === "Refinement"; inner = inner.from) filters.unshift(inner)
  const part = inner._tag === "NumberKeyword" ? number([inner, ...filters], within) : partOf(inner, within)
  const { passes } = within.tools
  return filters.length === 0 ? part : {
    ...part,
    read: (from, base) => {
      const value: unknown = part.read(from, base)
      for (const filter of filters) {
        if (!passes(filter, value)) {
          throw new Unreadable("value rejected by a schema filter")
        }
      }
      return value
    }
  }
}

interface Bounds {
  readonly type?: string
  readonly minimum?: number
  readonly exclusiveMinimum?: number
  readonly maximum?: number
  readonly exclusiveMaximum?: number
}

const number = (layers: ReadonlyArray<SchemaAST.Annotated>, { isExact }: Within): Part<number> => {
  let packing: Packing | undefined
  let isWhole = false
  let min = -Infinity
  let max = Infinity
  for (const { annotations } of layers) {
    const bounds = (annotations[jsonSchema] ?? {}) as Bounds
    packing = packingOf(annotations) ?? packing
    isWhole ||= bounds.type === "integer"
    min = Math.max(min, bounds.minimum ?? -Infinity, bounds.exclusiveMinimum ?? -Infinity)
    max = Math.min(max, bounds.maximum ?? Infinity, bounds.exclusiveMaximum ?? Infinity)
  }
  if (packing !== undefined && !isExact) return stepped(packing, min >= 0)
  const part = isWhole
    ? whole(Math.max(Math.ceil(min), Number.MIN_SAFE_INTEGER), Math.min(Math.floor(max), Number.MAX_SAFE_INTEGER))
    : float
  return isExact ? withSignedZero(part) : part
}

// --- containers ------------------------------------------------------------------------------------------------------

/** Strips `undefined` from a union, because an optional field has its own presence bit. */
const withoutUndefined = (ast: SchemaAST.AST): ReadonlyArray<SchemaAST.AST> =>
  ast._tag === "Union" ? ast.types.flatMap(withoutUndefined) : ast._tag === "UndefinedKeyword" ? [] : [ast]

const fieldOf = (
  name: string,
  { annotations, isOptional, type }: SchemaAST.OptionalType,
  within: Within
): Field => ({
  name,
  isOptional,
  isRare: isRare(annotations) || isRare(type.annotations),
  part: isOptional && type._tag === "Union" ? unionOf(withoutUndefined(type), within) : partOf(type, within)
})

const tuple = (ast: SchemaAST.TupleType, within: Within): Part => {
  const { elements, rest: [rest, ...others] } = ast
  if (rest === undefined) {
    return struct(elements.map((element, at) => ({ ...fieldOf(`${at}`, element, within), isRare: false })), () => [])
  }
  return elements.length > 0 || others.length > 0
    ? foreign(ast, within.tools)
    : list(partOf(rest.type, within), within.tools)
}

const structOrRecord = (ast: SchemaAST.TypeLiteral, within: Within): Part => {
  const { indexSignatures: [entries, ...others], propertySignatures: fields } = ast
  if (entries !== undefined) {
    if (fields.length > 0 || others.length > 0) return foreign(ast, within.tools)
    const isKey = entries.parameter._tag === "StringKeyword" ? () => true : within.tools.guardOf(entries.parameter)
    return record(isKey, partOf(entries.type, within), within.isExact || within.isView, within.tools)
  }
  // Symbol keys and names inherited from `Object.prototype` cannot be handled as ordinary fields.
  const isOrdinary = fields.every(({ name }) => typeof name === "string" && !(name in {}))
  return fields.length > 0 && isOrdinary
    ? struct(fields.map((field) => fieldOf(String(field.name), field, within)), () => ({}))
    : foreign(ast, within.tools)
}

const unionOf = (types: ReadonlyArray<SchemaAST.AST>, within: Within): Part => {
  const values = types.flatMap((type) => literalsOf(type) ?? [])
  const others = types.filter((type) => literalsOf(type) === null)
  const guards = guardsOf(others, within.tools)
  const members = others.map((type, at) => ({ is: guards[at]!, part: partOf(type, within) }))
  if (values.length === 0) return members.length === 1 ? members[0]!.part : union(members)
  return members.length === 0
    ? literalPart(values, within)
    : union([{ is: (value) => values.includes(value), part: literalPart(values, within) }, ...members])
}

/**
 * A valid value need not fit its outline, and then travels as MessagePack. That would carry any field, also one that a rule
 * has added to an object which the view's check has skipped.
 */
const outlined = (outline: SchemaAST.AST, wrapped: Foreign, within: Within): Part =>
  union([
    { is: within.tools.exactGuardOf(outline), part: partOf(outline, within) },
    { is: within.tools.foreignGuardOf(wrapped), part: foreign(within.tools.anything, within.tools) }
  ])

/** Compiles a recursive schema. */
const suspended = (ast: SchemaAST.AST, within: Within): Part => {
  const known = within.suspended.get(ast)
  if (known !== undefined) return known
  let inner: Part | null = null
  const part: Part = {
    shape: `^${within.suspended.size}`,
    write: (out, value, base) => {
      if (++out.depth > depthMax) throw new RangeError(`nested deeper than ${depthMax}`)
      const changed = inner!.write(out, value, base)
      out.depth--
      return changed
    },
    read: (from, base) => {
      if (++from.depth > depthMax) throw new Unreadable("nested too deeply")
      const value: unknown = inner!.read(from, base)
      from.depth--
      return value
    },
    held: (value, before, known) => inner!.held?.(value, before, known) ?? value
  }
  within.suspended.set(ast, part)
  inner = partOf(ast, within)
  return { ...part, shape: `${part.shape}=${inner.shape}` }
}
