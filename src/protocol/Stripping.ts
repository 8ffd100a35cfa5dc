/** Removes unknown fields from a value. */
import { Either, ParseResult, type Schema } from "effect"

/** A copy without the fields that the schema does not name. A value with another fault is returned as it is. */
export const withoutExcess = (schema: Schema.Schema.AnyNoContext, value: unknown): unknown =>
  Either.getOrElse(ParseResult.validateEither(schema)(value, { onExcessProperty: "ignore" }), () => value)
