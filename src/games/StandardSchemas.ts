/**
 * Accepts the schemas of Zod, Valibot and other libraries (https://standardschema.dev), by wrapping each in an Effect schema.
 * The wrapper is a filter on unknown data, so stored bytes and the game's shape are the same for every foreign schema.
 */
import type { StandardJSONSchemaV1, StandardSchemaV1 } from "@standard-schema/spec"
import { Predicate, Schema } from "effect"
import { hash } from "../core/data/StateHash.ts"
import { foreignMark } from "../protocol/ForeignMark.ts"
import { type Json, outlineFrom } from "../protocol/Outline.ts"
import { acceptanceOf } from "./standard/Acceptance.ts"
import { orNull, Problem, problemAsGiven, withoutUnexpected } from "./standard/Library.ts"
import { parse } from "./standard/Parsing.ts"
import { isKnownLibrary } from "./standard/Structure.ts"
import { unnamedFieldFinder } from "./standard/UnnamedFields.ts"

/** A schema of Effect 3, or a Standard Schema of a library such as Zod, Valibot or ArkType. It must not transform its values. */
export type SchemaOf<A> = Schema.Schema<A> | StandardSchemaV1<unknown, A>

/** The schema of a move's argument. It turns what a client has sent into what the rule gets. */
export type ArgumentSchema<A, Sent> = Schema.Schema<A, Sent> | StandardSchemaV1<Sent, A>

type AnySchema = Schema.Schema.AnyNoContext

const isForeign = (given: unknown): given is StandardSchemaV1 =>
  !Schema.isSchema(given) && Predicate.hasProperty(given, "~standard")

const jsonOf = (schema: StandardSchemaV1, side: "input" | "output"): Json | null =>
  orNull(() => (schema["~standard"] as unknown as StandardJSONSchemaV1.Props).jsonSchema[side]({ target: "draft-07" }))

/** ArkType leaves out what JSON Schema cannot say only if it is asked to. */
const lenientJsonOf = (schema: StandardSchemaV1): Json | null =>
  orNull(() => Reflect.get(schema, "toJsonSchema").call(schema, { fallback: ({ base }: { base: Json }) => base }))

/** Finds a field that the library would keep although the schema does not name it. Zod and Valibot keep none. */
const keptFieldFinder = (schema: StandardSchemaV1): (value: unknown) => Problem | null => {
  const json = isKnownLibrary(schema) ? null : jsonOf(schema, "input") ?? lenientJsonOf(schema)
  return json === null ? () => null : unnamedFieldFinder(json)
}

/** `before` is undefined or valid, so the parts that the value shares with it need no check. */
type ProblemOf = (value: unknown, isExact: boolean, before?: unknown) => Problem | null

const wrapped = (schema: StandardSchemaV1, json: Json | null, problemOf: ProblemOf): AnySchema => {
  const text = orNull(() => JSON.stringify(json ?? schema)) ?? ""
  return Schema.Unknown.pipe(Schema.filter((value, how) => problemOf(value, how.onExcessProperty === "error") ?? true, {
    // A dev server notices a changed schema by its title.
    title: `${schema["~standard"].vendor} schema ${hash(text).toString(16)}`,
    // The inspector's forms would look for a reference in the wrong document.
    jsonSchema: text.includes(`"$ref"`) ? {} : json ?? {},
    ...foreignMark({
      outline: json && orNull(() => outlineFrom(json).ast),
      accepts: (value, isExact, before) => problemOf(value, isExact, before) === null,
      stripped: (value) => withoutUnexpected(value, (rest) => problemOf(rest, true)),
      faultIn: (value) => problemOf(value, true)?.path ?? null
    })
  }))
}

const libraryCheck = (schema: StandardSchemaV1): ProblemOf => (value) => problemAsGiven(schema, value)

const lenientCheck = (schema: StandardSchemaV1): ProblemOf => {
  const accepts = isKnownLibrary(schema) ? acceptanceOf(schema) : null
  /** In a game without `view`, the state that has just passed is checked again as the view. */
  let last: unknown
  return (value, _isExact, before) => {
    if (before !== undefined && value !== undefined && value === last) return null
    if (!accepts?.(value, before)) return problemAsGiven(schema, value)
    last = value
    return null
  }
}

const strictCheck = (schema: StandardSchemaV1): ProblemOf => {
  const problemOf = lenientCheck(schema)
  const keptField = keptFieldFinder(schema)
  return (value, isExact, before) => problemOf(value, isExact, before) ?? (isExact ? keptField(value) : null)
}

/** The same schema keeps its wrapper, and so its compiled checks. Any value but a foreign schema is returned as it is. */
const adapter = (checkOf: (schema: StandardSchemaV1) => ProblemOf): (given: unknown) => unknown => {
  const wrappers = new WeakMap<object, AnySchema>()
  return (given) => {
    if (!isForeign(given)) return given
    if (!wrappers.has(given)) wrappers.set(given, wrapped(given, jsonOf(given, "output"), checkOf(given)))
    return wrappers.get(given)
  }
}

/** For what clients send and receive: exact checks refuse every field that the schema does not name. */
export const adapted = /* @__PURE__ */ adapter(strictCheck)

/** For the data of the rules and the backend. It may have the fields that its library keeps, as stored rooms do. */
export const adaptedLeniently = /* @__PURE__ */ adapter(lenientCheck)

/** For an action that was logged as it was sent. Applying it checks it again, so these verdicts must never change. */
export const adaptedForLogs = /* @__PURE__ */ adapter(libraryCheck)

/** The schema of a move's argument, which may transform it. */
export interface Argument {
  /** Makes the schema of what clients send, for which this function decides whether a value is valid. */
  readonly sent: (problemOf: (given: unknown) => Problem | null) => AnySchema
  /** Accepts an argument that was logged as it was sent. */
  readonly Unparsed: AnySchema
  /** Returns the output, or a `Problem`. */
  readonly parse: (given: unknown) => unknown
}

/** Null unless the schema is a foreign one. */
export const foreignArgument = (schema: unknown): Argument | null => {
  if (!isForeign(schema)) return null
  const keptField = keptFieldFinder(schema)
  return {
    sent: (problemOf) => wrapped(schema, jsonOf(schema, "input"), problemOf),
    Unparsed: adaptedForLogs(schema) as AnySchema,
    parse: (given) => {
      const output = parse(schema, given)
      return output instanceof Problem ? output : keptField(given) ?? output
    }
  }
}

/** Why this member cannot be used as a schema, or null. */
export const schemaMistake = (name: string, member: unknown): string | null => {
  if (Schema.isSchema(member)) return null
  return Predicate.hasProperty(member, "~effect/Schema/Schema")
    ? `${name} is a schema of Effect 4. Wrap it in Schema.toStandardSchemaV1, or import Schema from "hostless/games"`
    : `${name} must be a schema of Effect 3, or a Standard Schema of a library such as Zod or Valibot`
}

const lenientMembers = /* @__PURE__ */ new Set(["State", "Effect", "Answer", "AccountData", "Command"])

/** The wrapper for the schema of this member of a game. */
export const adaptedAs = (member: string, given: unknown): unknown =>
  (lenientMembers.has(member) ? adaptedLeniently : adapted)(given)
