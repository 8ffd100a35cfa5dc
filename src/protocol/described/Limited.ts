/** Filters that a description can carry to a client. Messages to clients use these in the place of `Schema.filter`. */
import { Schema, SchemaAST } from "effect"
import { type Limits, meets } from "./Limits.ts"

/** A registered symbol, because a game's bundle may contain its own copy of this module. */
export const limitsKey = Symbol.for("hostless/Limits")

/** A filter that accepts the values which meet the limits. */
export const limited =
  <S extends Schema.Schema.Any>(limits: Limits, annotations?: Schema.Annotations.Filter<Schema.Schema.Type<S>>) =>
  (self: S): Schema.filter<S> =>
    self.pipe(Schema.filter((value) => meets(limits, value), { ...annotations, [limitsKey]: limits }))

type Bounds = Readonly<Record<string, number>>

/** Effect's filters of numbers and lengths, with the bounds that each declares in its JSON Schema. */
const boundsById = new Map<unknown, ReadonlyArray<string>>([
  [Schema.BetweenSchemaId, ["minimum", "maximum"]],
  [Schema.GreaterThanSchemaId, ["exclusiveMinimum"]],
  [Schema.GreaterThanOrEqualToSchemaId, ["minimum"]],
  [Schema.LessThanSchemaId, ["exclusiveMaximum"]],
  [Schema.LessThanOrEqualToSchemaId, ["maximum"]],
  [Schema.MinLengthSchemaId, ["minLength"]],
  [Schema.MaxLengthSchemaId, ["maxLength"]],
  [Schema.LengthSchemaId, ["minLength", "maxLength"]],
  [Schema.MinItemsSchemaId, ["minItems"]],
  [Schema.MaxItemsSchemaId, ["maxItems"]],
  [Schema.ItemsCountSchemaId, ["minItems", "maxItems"]]
])

/** What a filter accepts, or null if only its code can tell. */
export const limitsOf = ({ annotations }: SchemaAST.Refinement): Limits | null => {
  if (limitsKey in annotations) return annotations[limitsKey] as Limits
  const id = annotations[SchemaAST.SchemaIdAnnotationId]
  if (id === Schema.IntSchemaId) return { isWhole: true }
  if (id === Schema.FiniteSchemaId || id === Schema.JsonNumberSchemaId) return { isFinite: true }
  if (id === Schema.PatternSchemaId) {
    const { regex } = annotations[Schema.PatternSchemaId] as { readonly regex: RegExp }
    return regex.global || regex.sticky ? null : { pattern: regex }
  }
  const names = boundsById.get(id)
  const bounds: Bounds = Object(annotations[SchemaAST.JSONSchemaAnnotationId])
  // A game can replace that annotation.
  if (names === undefined || names.some((name) => typeof bounds[name] !== "number")) return null
  return Object.fromEntries(names.map((name) => [name.replace("Items", "Length"), bounds[name]]))
}
