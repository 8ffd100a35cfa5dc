/** Marks the Effect schema that stands for a schema of another library. */
import type { SchemaAST } from "effect"

/** A registered symbol, because a game's bundle may contain its own copy of this module. */
export const foreignKey = Symbol.for("hostless/Foreign")

export interface Foreign {
  /** See `Outline.ts`. Null if the library has no JSON Schema for it. */
  readonly outline: SchemaAST.AST | null
  /** The filter's verdict. It may skip the parts that the value shares with `before`, which is valid or undefined. */
  readonly accepts: (value: unknown, isExact: boolean, before: unknown) => boolean
  /** The value without the fields that an exact check finds unexpected. */
  readonly stripped: (value: unknown) => unknown
  /** The path of the first problem in a value, or null if the value is valid. */
  readonly faultIn: (value: unknown) => ReadonlyArray<PropertyKey> | null
}

export const foreignMark = (foreign: Foreign): { readonly [foreignKey]: Foreign } => ({ [foreignKey]: foreign })

export const foreignOf = ({ annotations }: SchemaAST.Annotated): Foreign | undefined =>
  annotations[foreignKey] as Foreign | undefined
