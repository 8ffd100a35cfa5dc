/** The annotations that `core/data/Shape` reads. */
import type { Schema, SchemaAST } from "effect"

export const unhashedKey = Symbol.for("hostless/Shape/unhashed")

/**
 * Leaves an optional field out of the hash. It suits a field that only rooms with a new option have, so that nodes and
 * stored logs from before that option remain compatible.
 */
export const unhashed = { [unhashedKey]: true } as const

export const hashedAsKey = Symbol.for("hostless/Shape/hashedAs")

/** Gives a schema the hash of another, which stored rooms know it by. */
export const hashedAs = ({ ast }: Schema.Schema.All): { readonly [hashedAsKey]: SchemaAST.AST } => ({
  [hashedAsKey]: ast
})
