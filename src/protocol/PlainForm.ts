/** Converts schema values that are not plain data, such as dates, maps and class instances, to and from plain data. */
import { Either, Schema, type SchemaAST } from "effect"
import { decoder, exactGuard, guard } from "./Validation.ts"

/** Stands in for a value that does not fit its outline. */
export const anything: SchemaAST.AST = Schema.Unknown.ast

export const schemaOf = (ast: SchemaAST.AST): Schema.Schema<unknown> => Schema.make(ast)

/**
 * Returns an encoder (`of`) and a validating decoder (`back`) for a schema. Both throw on values that the schema
 * rejects.
 */
export const plainForm = (ast: SchemaAST.AST) => {
  const schema = schemaOf(ast)
  const decode = decoder(schema)
  return { of: Schema.encodeSync(schema), back: (plain: unknown) => Either.getOrThrow(decode(plain)) }
}

/** The schema of the decoded values. */
export const typeOf = (schema: Schema.Schema.AnyNoContext): SchemaAST.AST => Schema.typeSchema(schema).ast

/** Like `plainForm`, but a value that is plain already keeps its identity, and bytes stay bytes. */
export const sharingForm = (ast: SchemaAST.AST): ReturnType<typeof plainForm> => {
  const { back, of } = plainForm(ast)
  const isUntransformed = typeOf(Schema.make(ast)) === ast
  const fits = exactGuardOf(ast)
  const isPlain = (value: unknown): boolean => (isUntransformed || value instanceof Uint8Array) && fits(value)
  return { of: (value) => isPlain(value) ? value : of(value), back: (plain) => isPlain(plain) ? plain : back(plain) }
}

/** Returns a guard for the schema. */
export const guardOf = (ast: SchemaAST.AST): (value: unknown) => boolean => guard(schemaOf(ast))

/** Like `guardOf`, but also rejects values with extra fields. */
export const exactGuardOf = (ast: SchemaAST.AST): (value: unknown) => boolean => exactGuard(schemaOf(ast))
