import { Schema } from "effect"

/**
 * A field that may be absent, but not `undefined`. It is `Schema.optionalWith(schema, { exact: true })`, which would bring
 * the code of all its other options into every page.
 */
export const optional = <S extends Schema.Schema.Any>(schema: S): Schema.optionalWith<S, { exact: true }> =>
  Object.assign(Schema.propertySignature(schema), {
    ast: new Schema.PropertySignatureDeclaration(schema.ast, true, true, {}, undefined)
  }) as never
