/**
 * A small view is checked whole in every tick, and weighed to find out whether it is still small. This generates code that does
 * the work of `fitsExactly` and `weightOf` in one pass. It trusts no earlier check.
 *
 * The generated code can only confirm a view. In any doubt it returns NaN, and the caller asks `fitsExactly`.
 */
import type { Schema, SchemaAST } from "effect"
import { exactly, passes } from "../../../protocol/Filters.ts"
import { exactGuardOf, typeOf } from "../../../protocol/PlainForm.ts"
import { isRecord } from "../../../protocol/Records.ts"
import { weightOf } from "../codec/Weight.ts"
import { CheckWriter } from "./CheckWriter.ts"

/** The weight of a value that matches the schema and has no other fields, or NaN. */
export type GeneratedViewCheck = (value: unknown) => number

const helpers = { exactly, isRecord, passes, weightOf }

const ifPlainRecord = "if (!isRecord(value) || value.constructor !== Object) return NaN"

const knownKeysMax = 256

/** A record has the same few keys in every tick, such as seats, and their filters are slow. */
const keyCheck = (ast: SchemaAST.AST): (key: string) => number => {
  const isKey = exactGuardOf(ast)
  const known = new Set<string>()
  return (key) => {
    if (known.has(key)) return weightOf(key)
    if (!isKey(key)) return NaN
    if (known.size < knownKeysMax) known.add(key)
    return weightOf(key)
  }
}

class Generator extends CheckWriter {
  build(root: SchemaAST.AST): GeneratedViewCheck | null {
    return this.link(helpers, () => `return ${this.weight(root, "value")}`)
  }

  /** An expression for the weight of the variable `value`. */
  private weight(ast: SchemaAST.AST, value: string): string {
    const isValid = this.scalar(ast, value)
    if (isValid !== null) return `(${isValid} ? ${weightOf(0)} : NaN)`
    if (ast._tag === "Literal") return `(${value} === ${this.constant(ast.literal)} ? ${weightOf(ast.literal)} : NaN)`
    if (ast._tag === "StringKeyword") return `(typeof ${value} === "string" ? weightOf(${value}) : NaN)`
    const body = this.body(ast)
    if (body !== null) return `${this.define(body)}(${value})`
    return `(${this.constant(exactGuardOf(ast))}(${value}) ? weightOf(${value}) : NaN)`
  }

  private body(ast: SchemaAST.AST): string | null {
    switch (ast._tag) {
      case "Refinement":
        return `const weight = ${this.weight(ast.from, "value")}
          return !Number.isNaN(weight) && passes(${this.constant(ast)}, value, exactly) ? weight : NaN`
      case "Union":
        // No weight is 0, so the first member that fits decides.
        return `return ${ast.types.map((type) => this.weight(type, "value")).join(" || ")}`
      case "TupleType":
        return ast.elements.length === 0 && ast.rest.length === 1 ? this.list(ast.rest[0]!.type) : null
      case "TypeLiteral": {
        const { indexSignatures: signatures, propertySignatures: fields } = ast
        if (fields.length === 0) return signatures.length === 1 ? this.record(signatures[0]!) : null
        const hasOwnNames = fields.every(({ name }) => typeof name === "string" && !(name in {}))
        return signatures.length === 0 && hasOwnNames ? this.struct(fields) : null
      }
      default:
        return null
    }
  }

  private list(item: SchemaAST.AST): string {
    return `if (!Array.isArray(value)) return NaN
      let weight = ${weightOf([])}
      for (let at = 0; at < value.length && weight; at++) {
        const part = value[at]
        weight += ${this.weight(item, "part")}
      }
      return weight`
  }

  private record({ parameter, type }: SchemaAST.IndexSignature): string {
    return `${ifPlainRecord}
      let weight = ${weightOf({})}
      for (const key in value) {
        const part = value[key]
        if (!(weight += ${this.constant(keyCheck(parameter))}(key)) || !(weight += ${
          this.weight(type, "part")
        })) return NaN
      }
      return weight`
  }

  /** It stops at the first fault, so that a union's member never runs its filters on the fields of another. */
  private struct(fields: ReadonlyArray<SchemaAST.PropertySignature>): string {
    const checks = fields.map(({ isOptional, name, type }) => `part = value[${JSON.stringify(name)}]
      if (part !== undefined) {
        unchecked--
        if (!(weight += ${weightOf(name)} + ${this.weight(type, "part")})) return NaN
      }${isOptional ? "" : " else return NaN"}`)
    return `${ifPlainRecord}
      let weight = ${weightOf({})}, unchecked = 0, part
      ${checks.join("\n")}
      for (const _ in value) unchecked++
      return unchecked === 0 ? weight : NaN`
  }
}

const confirmsNothing: GeneratedViewCheck = () => NaN

const checks = new WeakMap<object, GeneratedViewCheck>()

export const generatedViewCheck = (schema: Schema.Schema.AnyNoContext): GeneratedViewCheck =>
  checks.get(schema) ?? checks.set(schema, new Generator().build(typeOf(schema)) ?? confirmsNothing).get(schema)!
