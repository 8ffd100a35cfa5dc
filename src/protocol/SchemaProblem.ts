/** Explains why a value does not match a schema. */
import { Either, ParseResult, type Schema } from "effect"
import { withinState } from "./StateKey.ts"

const lengthMax = 200

const fieldAt = (path: ReadonlyArray<PropertyKey>): string => withinState(path).map(String).join(".")

/** Removes the offending value from a problem, for logging it in a game with secrets. */
export const withoutValue = (problem: string): string => problem.replace(/, actual .*/s, "")

/**
 * Names the field and what is wrong with it, such as `move: Expected number, actual "up"`. Returns null if the value is
 * valid. With `isExact`, fields that the schema does not list are an error.
 */
export const schemaProblem = (schema: Schema.Schema.AnyNoContext, value: unknown, isExact = false): string | null => {
  const result = ParseResult.validateEither(schema)(value, { onExcessProperty: isExact ? "error" : "ignore" })
  if (Either.isRight(result)) return null
  const issues = ParseResult.ArrayFormatter.formatIssueSync(result.left)
  // A union reports an issue for each member. The deepest one comes from the member that fits best.
  const { message, path } = issues.reduce((best, issue) => issue.path.length > best.path.length ? issue : best)
  const field = fieldAt(path)
  const alternatives = issues.filter((issue) => fieldAt(issue.path) === field)
  const expected = alternatives.map((issue) => /^Expected (.*?), (actual .*)$/s.exec(issue.message))
  const text = expected.every((found) => found !== null)
    ? `Expected ${[...new Set(expected.map((found) => found[1]))].join(" | ")}, ${expected[0]![2]}`
    : message
  return (field === "" ? text : `${field}: ${text}`).slice(0, lengthMax)
}

/** Why `exactGuard` has rejected a value. It is stricter than Effect about what counts as an object. */
export const exactProblem = (schema: Schema.Schema.AnyNoContext, value: unknown): string =>
  schemaProblem(schema, value, true) ?? "a struct or record must be a plain object"
