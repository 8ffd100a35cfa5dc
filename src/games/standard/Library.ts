/** Asks a schema's own library about a value. It works with every Standard Schema. */
import type { StandardSchemaV1 } from "@standard-schema/spec"
import { firstDifferences, isContainer, isEqual } from "../../core/data/StateHash.ts"

export type Path = ReadonlyArray<PropertyKey>

export class Problem {
  constructor(readonly message: string, readonly path: Path = []) {}

  /** The same problem, seen from the container that has the value under this key. */
  under(key: PropertyKey): Problem {
    return new Problem(this.message, [key, ...this.path])
  }
}

export const unexpected = "is unexpected"

export const orNull = <A>(run: () => A): A | null => {
  try {
    return run()
  } catch {
    return null
  }
}

/** A copy with another value at the path. */
export const replaced = (value: unknown, [key, ...rest]: Path, part: unknown): unknown => {
  if (key === undefined) return part
  if (!isContainer(value)) return value
  const copy = Array.isArray(value) ? [...value] : { ...value }
  const inner = replaced(Reflect.get(value, key), rest, part)
  if (inner === undefined) Reflect.deleteProperty(copy, key)
  else Reflect.set(copy, key, inner)
  return copy
}

/** Each field takes another check, so a value with more than this many stays invalid. */
const strippedMax = 64

/** The value without the fields that `problemOf` finds unexpected. */
export const withoutUnexpected = (value: unknown, problemOf: (value: unknown) => Problem | null): unknown => {
  let rest = value
  for (let count = 0; count < strippedMax; count++) {
    const problem = problemOf(rest)
    if (problem?.message !== unexpected) break
    rest = replaced(rest, problem.path, undefined)
  }
  return rest
}

/** The schema's output, or a `Problem`. */
export const validate = (schema: StandardSchemaV1, value: unknown): unknown => {
  const result = schema["~standard"].validate(value)
  if ("then" in result) {
    result.then(undefined, () => {})
    return new Problem("The schema is asynchronous, which rules cannot wait for")
  }
  if (result.issues === undefined) return result.value
  const { message = "is invalid", path = [] } = result.issues[0] ?? {}
  return new Problem(
    // In Effect's wording, the value can be removed from the logs of a game with secrets.
    message.replace(/,? (?:but )?received:? (?=["\d-])| \(was (?=.*\)$)/i, ", actual "),
    Array.from(path, (step) => typeof step === "object" ? step.key : step)
  )
}

/** Whether an output of `validate` is the value that it was given. */
export const isUnchanged = (given: unknown, output: unknown): boolean =>
  !(output instanceof Problem) && isEqual(given, output)

/** Zod and Valibot strip unknown fields and fill in defaults, but the nodes keep the value as it was given. */
export const problemAsGiven = (schema: StandardSchemaV1, given: unknown): Problem | null => {
  const output = validate(schema, given)
  if (output instanceof Problem) return output
  if (isEqual(given, output)) return null
  const [first] = orNull(() => firstDifferences(given, output, 1)) ?? []
  const message = first?.a === undefined && first?.b !== undefined
    ? "is missing, and a schema's default does not count"
    : first?.b === undefined && first?.a !== undefined
    ? unexpected
    : "is changed by its schema, which may only check values"
  return new Problem(message, first?.path.split("/").slice(1))
}
