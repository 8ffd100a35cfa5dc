/** A schema's values as plain data, where they are something else: dates, maps, instances of classes. */
import { Either, Schema, type SchemaAST } from "effect"
import { decoder, exactGuard, guard } from "./Validation.ts"

/** What the schema encodes to, and the value of what came from outside. Both throw what the schema says against it. */
export const plainForm = (ast: SchemaAST.AST) => {
  const schema = Schema.make<unknown, unknown, never>(ast)
  const decode = decoder(schema)
  return { of: Schema.encodeSync(schema), back: (plain: unknown) => Either.getOrThrow(decode(plain)) }
}

/** Whether a value is one of the schema's. */
export const guardOf = (ast: SchemaAST.AST): (value: unknown) => boolean =>
  guard(Schema.make<unknown, unknown, never>(ast))

/** The same, but one with more fields than the schema names is none. */
export const exactGuardOf = (ast: SchemaAST.AST): (value: unknown) => boolean =>
  exactGuard(Schema.make<unknown, unknown, never>(ast))
