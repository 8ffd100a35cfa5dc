/** Checks the values that a client chooses against a game's schemas. */
import type { Schema } from "effect"
import { foreignOf } from "../../protocol/ForeignMark.ts"
import { exactProblem } from "../../protocol/SchemaProblem.ts"
import { withoutExcess } from "../../protocol/Stripping.ts"
import { exactGuard } from "../../protocol/Validation.ts"
import { checkBy, type Checked, type Kind, type ProblemOf } from "./NormalForm.ts"

export { actionBytesCeiling, type Checked, inputBytesMax, valueDepthMax } from "./NormalForm.ts"

const guards = new WeakMap<Schema.Schema.AnyNoContext, (value: unknown) => boolean>()

/** Whether the value matches the schema and has no other fields. */
export const fitsExactly = (schema: Schema.Schema.AnyNoContext, value: unknown): boolean =>
  (guards.get(schema) ?? guards.set(schema, exactGuard(schema)).get(schema)!)(value)

/** Drops the fields that the schema does not name. A value with another fault is returned as it is. */
export const stripped = (schema: Schema.Schema.AnyNoContext, value: unknown): unknown => {
  try {
    // Stripping takes the first member of a union that fits, which may have fewer fields than the exact one.
    if (fitsExactly(schema, value)) return value
    return foreignOf(schema.ast)?.stripped(value) ?? withoutExcess(schema, value)
  } catch {
    return value
  }
}

export const problemsBy = (schema: Schema.Schema.AnyNoContext): ProblemOf => (value) =>
  fitsExactly(schema, value) ? null : exactProblem(schema, value)

/** `checkBy` with a schema, if there is one. */
export const check = (
  kind: Kind,
  value: unknown,
  schema: Schema.Schema.AnyNoContext | undefined,
  bytesMax?: number,
  onThrow?: (problem: string) => void
): Checked => checkBy(kind, value, schema && problemsBy(schema), bytesMax, onThrow)
