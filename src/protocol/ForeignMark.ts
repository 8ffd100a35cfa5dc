/** Marks the Effect schema that stands for a schema of another library. */
import { SchemaAST } from "effect"

/** A registered symbol, because a game's bundle may contain its own copy of this module. */
const key = Symbol.for("hostless/Foreign")

export interface Foreign {
  /** See `Outline.ts`. Null if the library has no JSON Schema for it. */
  readonly outline: SchemaAST.AST | null
  /** The filter's verdict. It may skip the parts that the value shares with `before`, which is valid or undefined. */
  readonly accepts: (value: unknown, isExact: boolean, before: unknown) => boolean
  /** The path of the first problem in a value, or null if the value is valid. */
  readonly faultIn: (value: unknown) => ReadonlyArray<PropertyKey> | null
}

/** Stands in for a value that does not fit its outline. */
export const anything: SchemaAST.AST = SchemaAST.unknownKeyword

export const foreignMark = (foreign: Foreign): { readonly [key]: Foreign } => ({ [key]: foreign })

export const foreignOf = ({ annotations }: SchemaAST.AST): Foreign | undefined =>
  annotations[key] as Foreign | undefined

/** Stored options may have fields that only an exact check refuses, because their library keeps unnamed ones. This drops them. */
export const withoutKeptFields = (ast: SchemaAST.AST, options: object): object => {
  const foreign = foreignOf(ast)
  const [kept] = foreign?.accepts(options, false, undefined) ? foreign.faultIn(options) ?? [] : []
  if (kept === undefined) return options
  return withoutKeptFields(ast, Object.fromEntries(Object.entries(options).filter(([name]) => name !== kept)))
}
