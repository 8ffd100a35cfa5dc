/** Replaces Effect's common filters of numbers by comparisons. Most changed values are such numbers. */
import { Option, Schema, SchemaAST } from "effect"

const noOptions: SchemaAST.ParseOptions = {}

export const exactly: SchemaAST.ParseOptions = { onExcessProperty: "error" }

export const passes = (ast: SchemaAST.Refinement, value: unknown, options = noOptions): boolean =>
  Option.isNone(ast.filter(value, options, ast))

export interface Range {
  readonly min: number
  readonly max: number
  readonly isWhole: boolean
}

/** Whether the filter accepts every number between two that it accepts. */
const isInterval = (id: unknown): boolean =>
  id === Schema.BetweenSchemaId || id === Schema.GreaterThanOrEqualToSchemaId || id === Schema.FiniteSchemaId ||
  id === Schema.LessThanOrEqualToSchemaId

export const isWithin = ({ isWhole, max, min }: Range, value: unknown): boolean =>
  typeof value === "number" && value >= min && value <= max && (!isWhole || Number.isSafeInteger(value))

/** Numbers that certainly pass, or null if the schema has other filters than `int` and bounds. */
export const rangeOf = (ast: SchemaAST.AST): Range | null => {
  if (ast._tag === "NumberKeyword") return { min: -Infinity, max: Infinity, isWhole: false }
  if (ast._tag !== "Refinement") return null
  const range = rangeOf(ast.from)
  const id = ast.annotations[SchemaAST.SchemaIdAnnotationId]
  if (id === Schema.IntSchemaId) return range && { ...range, isWhole: true }
  const bounds = Object(ast.annotations[SchemaAST.JSONSchemaAnnotationId])
  const { maximum = Number.MAX_VALUE, minimum = -Number.MAX_VALUE } = bounds
  // A game can replace that annotation, so the filter has to confirm the bounds.
  if (range === null || !isInterval(id) || !passes(ast, minimum) || !passes(ast, maximum)) return null
  return { ...range, min: Math.max(range.min, minimum), max: Math.min(range.max, maximum) }
}
