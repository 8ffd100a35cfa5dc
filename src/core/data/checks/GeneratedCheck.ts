/**
 * The host checks every new state, and in a small one most of that time goes to looking up fields by name. This generates
 * code from the State schema that does the work of `growthOf` and `changeGuard` in one pass. Long lists, unions of objects,
 * recursive schemas and those of other libraries are passed on to those two.
 *
 * The generated code can only confirm a state, which must be in its stored form. In any doubt it returns NaN, and the caller asks the interpreted checks,
 * which also name the problem.
 */
import type { Schema, SchemaAST } from "effect"
import { passes } from "../../../protocol/Filters.ts"
import { foreignOf } from "../../../protocol/ForeignMark.ts"
import { schemaOf, typeOf } from "../../../protocol/PlainForm.ts"
import { isRecord } from "../../../protocol/Records.ts"
import { changeGuard } from "./ChangeValidation.ts"
import { CheckWriter } from "./CheckWriter.ts"
import { fieldOf, keysToCheck, longListMin, noEntries, noFields } from "./Counterparts.ts"
import { growthOf, headerBytes, keyBytes, numberBytes } from "./Growth.ts"

/** An upper bound on the bytes that a valid, plain value has gained, or NaN. `before` is valid or undefined. */
export type GeneratedCheck = (value: unknown, before: unknown) => number

const isPlainRecord = (value: unknown): boolean =>
  typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype &&
  !Array.isArray(value)

const helpers = { fieldOf, isPlainRecord, isRecord, keyBytes, keysToCheck, noEntries, noFields, passes }

class Generator extends CheckWriter {
  build(root: SchemaAST.AST, depthMax: number): GeneratedCheck | null {
    return this.link(helpers, () => `return ${this.growth(root, "value", "before", depthMax)}`)
  }

  /** An expression for the growth of the variable `value` over the variable `before`. */
  private growth(ast: SchemaAST.AST, value: string, before: string, depthLeft: number): string {
    const isValid = this.scalar(ast, value)
    if (isValid !== null) return `(${isValid} && !Object.is(${value}, -0) ? ${numberBytes} : NaN)`
    const body = depthLeft === 0 ? null : this.body(ast, depthLeft)
    return `${body === null ? this.interpreted(ast, depthLeft) : this.define(body)}(${value}, ${before})`
  }

  private interpreted(ast: SchemaAST.AST, depthLeft: number): string {
    const isValid = changeGuard(schemaOf(ast))
    return this.constant((value: unknown, before: unknown): number => {
      const bytes = growthOf(value, before, depthLeft, true)
      return !Number.isNaN(bytes) && isValid(value, before) ? bytes : NaN
    })
  }

  private body(ast: SchemaAST.AST, depthLeft: number): string | null {
    switch (ast._tag) {
      case "Refinement":
        if (foreignOf(ast) !== undefined) return null
        return `const bytes = ${this.growth(ast.from, "value", "before", depthLeft)}
          return !Number.isNaN(bytes) && passes(${this.constant(ast)}, value) ? bytes : NaN`
      case "Union":
        return this.union(ast, depthLeft)
      case "TupleType":
        return ast.elements.length === 0 && ast.rest.length === 1 ? this.list(ast, depthLeft) : null
      case "TypeLiteral": {
        const { indexSignatures: signatures, propertySignatures: fields } = ast
        if (fields.length === 0) return signatures.length === 1 ? this.record(signatures[0]!, depthLeft) : null
        // Every object inherits a field such as "constructor".
        const hasOwnNames = fields.every(({ name }) => typeof name === "string" && !(name in noFields))
        return signatures.length === 0 && hasOwnNames ? this.struct(fields, depthLeft) : null
      }
      default:
        return null
    }
  }

  /** With two members that are not scalars, `before` could belong to the other one. */
  private union({ types }: SchemaAST.Union, depthLeft: number): string | null {
    const conditions = types.map((type) => this.scalar(type, "value"))
    const others = types.filter((_, at) => conditions[at] === null)
    if (others.length > 1) return null
    return `if (Object.is(value, -0)) return NaN
      if (${conditions.filter((one) => one !== null).join(" || ")}) return ${numberBytes}
      return ${this.growth(others[0]!, "value", "before", depthLeft)}`
  }

  private list(ast: SchemaAST.TupleType, depthLeft: number): string {
    return `if (!Array.isArray(value)) return NaN
      if (value.length >= ${longListMin}) return ${this.interpreted(ast, depthLeft)}(value, before)
      const known = Array.isArray(before) ? before : noEntries
      let bytes = ${headerBytes}
      for (let at = 0; at < value.length; at++) {
        const part = value[at], old = at < known.length ? known[at] : undefined
        if (!Object.is(part, old) || old === undefined) bytes += ${
          this.growth(ast.rest[0]!.type, "part", "old", depthLeft - 1)
        }
      }
      return bytes`
  }

  /** A key that its schema refuses counts as an extra field, which a state may have. So only the values matter. */
  private record({ type }: SchemaAST.IndexSignature, depthLeft: number): string {
    return `if (!isPlainRecord(value)) return NaN
      const known = isRecord(before) ? before : noFields
      let bytes = ${headerBytes}
      for (const key of keysToCheck(known, value)) {
        const part = value[key], old = fieldOf(known, key)
        if (old === undefined) bytes += keyBytes(key)
        else if (Object.is(part, old)) continue
        bytes += ${this.growth(type, "part", "old", depthLeft - 1)}
      }
      return bytes`
  }

  private struct(fields: ReadonlyArray<SchemaAST.PropertySignature>, depthLeft: number): string {
    const checks = fields.map(({ isOptional, name, type }) => `part = value[${JSON.stringify(name)}]
      if (part !== undefined) {
        unchecked--
        old = known[${JSON.stringify(name)}]
        if (old === undefined) bytes += ${keyBytes(String(name))}
        if (!Object.is(part, old)) bytes += ${this.growth(type, "part", "old", depthLeft - 1)}
      }${isOptional ? "" : " else return NaN"}`)
    return `if (!isPlainRecord(value)) return NaN
      const known = isRecord(before) ? before : noFields
      let bytes = ${headerBytes}, unchecked = 0, part, old
      for (const _ in value) unchecked++
      ${checks.join("\n")}
      return unchecked === 0 ? bytes : NaN`
  }
}

const confirmsNothing: GeneratedCheck = () => NaN

const generate = (schema: Schema.Schema.AnyNoContext, depthMax: number): GeneratedCheck =>
  new Generator().build(typeOf(schema), depthMax) ?? confirmsNothing

/** Returns a function that gives the check for a schema. Values that are nested deeper than `depthMax` are not confirmed. */
export const generatedChecks = (depthMax: number): (schema: Schema.Schema.AnyNoContext) => GeneratedCheck => {
  const known = new WeakMap<object, GeneratedCheck>()
  return (schema) => known.get(schema) ?? known.set(schema, generate(schema, depthMax)).get(schema)!
}
