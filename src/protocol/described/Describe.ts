/** Turns a schema into a `Description`. */
import { Schema, SchemaAST } from "effect"
import { foreignKey, foreignOf } from "../ForeignMark.ts"
import { hashedAsKey } from "../Unhashed.ts"
import type { Description, Node } from "./Description.ts"
import { limitsKey, limitsOf } from "./Limited.ts"

/** The schema has a part that is not plain data, or that transforms its values. */
export class Undescribable extends Error {}

export interface Describing {
  /** Whether a filter that only its code can decide is left to the server. Otherwise it is `Undescribable`. */
  readonly leavesFilters: boolean
  /** Whether to keep the annotations that the view codec reads. */
  readonly isForCodec: boolean
}

const boundNames = new Set(["type", "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum"])

const describer = (how: Describing): (ast: SchemaAST.AST) => Node => {
  const described = new Map<SchemaAST.AST, Node>()

  const annotationOf = (key: symbol, annotated: SchemaAST.Annotated): unknown => {
    const value = annotated.annotations[key]
    if (key === SchemaAST.JSONSchemaAnnotationId) {
      return Object.fromEntries(Object.entries(Object(value)).filter(([name]) => boundNames.has(name)))
    }
    if (key === hashedAsKey) return nodeOf(value as SchemaAST.AST)
    if (key === foreignKey) {
      const outline = foreignOf(annotated)?.outline
      return { outline: outline ? nodeOf(outline) : null }
    }
    return key !== limitsKey && Symbol.keyFor(key)?.startsWith("hostless/") ? value : undefined
  }

  const notesOf = (annotated: SchemaAST.Annotated): Pick<Node, "annotations"> => {
    if (!how.isForCodec) return {}
    const entries = Object.getOwnPropertySymbols(annotated.annotations).map((
      key
    ) => [key, annotationOf(key, annotated)])
    return { annotations: Object.fromEntries(entries.filter(([, value]) => value !== undefined)) }
  }

  const memberOf = (member: SchemaAST.Type & { readonly isOptional?: boolean }) => ({
    type: nodeOf(member.type),
    ...member.isOptional && { isOptional: true },
    ...notesOf(member)
  })

  const structureOf = (ast: SchemaAST.AST): Node | null => {
    switch (ast._tag) {
      case "StringKeyword":
      case "NumberKeyword":
      case "BooleanKeyword":
      case "UndefinedKeyword":
      case "NeverKeyword":
      case "UnknownKeyword":
      case "AnyKeyword":
        return { _tag: ast._tag }
      case "Literal":
        return typeof ast.literal === "bigint" ? null : { _tag: ast._tag, literal: ast.literal }
      case "Enums":
        return { _tag: ast._tag, enums: ast.enums }
      case "Declaration":
        return ast.decodeUnknown === bytes.decodeUnknown ? { _tag: ast._tag } : null
      case "Refinement": {
        const limits = limitsOf(ast)
        if (limits === null && !how.leavesFilters) return null
        return { _tag: ast._tag, from: nodeOf(ast.from), ...limits && { limits } }
      }
      case "Union":
        return { _tag: ast._tag, types: ast.types.map(nodeOf) }
      case "Suspend":
        return { _tag: ast._tag, f: () => nodeOf(ast.f()) }
      case "TupleType":
        if (ast.rest.length > 1) return null
        return { _tag: ast._tag, elements: ast.elements.map(memberOf), rest: ast.rest.map(memberOf) }
      case "TypeLiteral": {
        const { indexSignatures: entries, propertySignatures: fields } = ast
        const isOrdinary = entries.length + Math.min(fields.length, 1) <= 1 &&
          fields.every(({ name }) => typeof name === "string" && !(name in {}))
        if (!isOrdinary) return null
        return {
          _tag: ast._tag,
          propertySignatures: fields.map((field) => ({ name: String(field.name), ...memberOf(field) })),
          indexSignatures: entries.map(({ parameter, type }) => ({ parameter: nodeOf(parameter), type: nodeOf(type) }))
        }
      }
      default:
        return null
    }
  }

  const nodeOf = (ast: SchemaAST.AST): Node => {
    const known = described.get(ast)
    if (known !== undefined) return known
    const structure = structureOf(ast)
    if (structure === null) {
      const advice = ast._tag === "Refinement" ? " Write its filter with limited()." : ""
      throw new Undescribable(`The schema ${ast} cannot be described as data.${advice}`)
    }
    const node = { ...structure, ...notesOf(ast) }
    described.set(ast, node)
    // A part that cannot be described has to fail now, and not when a value first reaches it.
    if (ast._tag === "Suspend") nodeOf(ast.f())
    return node
  }
  return nodeOf
}

const bytes = Schema.Uint8ArrayFromSelf.ast as SchemaAST.Declaration

/**
 * By default, the description accepts exactly what the schema does.
 * @throws Undescribable
 */
export const describe = <A, I>(
  { ast }: Schema.Schema<A, I>,
  how: Describing = { leavesFilters: false, isForCodec: false }
): Description<A> => describer(how)(ast)
