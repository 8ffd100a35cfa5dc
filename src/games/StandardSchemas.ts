/**
 * Accepts the schemas of Zod, Valibot and other libraries (https://standardschema.dev), by wrapping each in an Effect schema.
 * The wrapper is a filter on unknown data, so stored bytes and the game's shape are the same for every foreign schema.
 */
import type { StandardJSONSchemaV1, StandardSchemaV1 } from "@standard-schema/spec"
import { Predicate, Schema } from "effect"
import { firstDifferences, hash, isEqual } from "../core/data/StateHash.ts"
import { foreignMark } from "../protocol/ForeignMark.ts"
import { outlineFrom } from "../protocol/Outline.ts"

/** A schema of Effect 3, or a Standard Schema of a library such as Zod or Valibot. It must not transform its values. */
export type SchemaOf<A> = Schema.Schema<A> | StandardSchemaV1<unknown, A>

interface Problem {
  readonly path: ReadonlyArray<PropertyKey>
  readonly message: string
}

const orNull = <A>(run: () => A): A | null => {
  try {
    return run()
  } catch {
    return null
  }
}

/** Zod and Valibot strip unknown fields and fill in defaults, but the nodes keep the value as it was given. */
const differenceOf = (given: unknown, result: unknown): Problem | null => {
  if (isEqual(given, result)) return null
  const [first] = orNull(() => firstDifferences(given, result, 1)) ?? []
  const message = first?.a === undefined && first?.b !== undefined
    ? "is missing, and a schema's default does not count"
    : first?.b === undefined && first?.a !== undefined
    ? "is unexpected"
    : "is changed by its schema, which may only check values"
  return { path: first?.path.split("/").slice(1) ?? [], message }
}

const problemOf = (schema: StandardSchemaV1, value: unknown): Problem | null => {
  const result = schema["~standard"].validate(value)
  if ("then" in result) {
    result.then(undefined, () => {})
    return { path: [], message: "The schema is asynchronous, which rules cannot wait for" }
  }
  if (result.issues === undefined) return differenceOf(value, result.value)
  const { message = "is invalid", path = [] } = result.issues[0] ?? {}
  return {
    path: path.map((step) => typeof step === "object" ? step.key : step),
    // In Effect's wording, the value can be removed from the logs of a game with secrets.
    message: message.replace(/,? (?:but )?received:? (?=["\d-])| \(was (?=.*\)$)/i, ", actual ")
  }
}

const wrapped = (schema: StandardSchemaV1): Schema.Schema.AnyNoContext => {
  const { jsonSchema, vendor } = schema["~standard"] as StandardSchemaV1.Props & Partial<StandardJSONSchemaV1.Props>
  const json = orNull(() => jsonSchema!.output({ target: "draft-07" }))
  const text = orNull(() => JSON.stringify(json ?? schema)) ?? ""
  return Schema.Unknown.pipe(Schema.filter((value) => problemOf(schema, value) ?? true, {
    // A dev server notices a changed schema by its title.
    title: `${vendor} schema ${hash(text).toString(16)}`,
    // The inspector's forms would look for a reference in the wrong document.
    jsonSchema: text.includes(`"$ref"`) ? {} : json ?? {},
    ...foreignMark({
      outline: json && orNull(() => outlineFrom(json).ast),
      faultIn: (value) => problemOf(schema, value)?.path ?? null
    })
  }))
}

/** The same schema keeps its wrapper, and so its compiled checks. */
const wrappers = /* @__PURE__ */ new WeakMap<object, Schema.Schema.AnyNoContext>()

/** The wrapper of a foreign schema. Any other value is returned as it is. */
export const adapted = (given: unknown): unknown => {
  if (Schema.isSchema(given) || !Predicate.hasProperty(given, "~standard")) return given
  return wrappers.get(given) ?? wrappers.set(given, wrapped(given as StandardSchemaV1)).get(given)
}

/** Why this member cannot be used as a schema, or null. */
export const schemaMistake = (name: string, member: unknown): string | null => {
  if (Schema.isSchema(member)) return null
  return Predicate.hasProperty(member, "~effect/Schema/Schema")
    ? `${name} is a schema of Effect 4. Wrap it in Schema.toStandardSchemaV1, or import Schema from "hostless/games"`
    : `${name} must be a schema of Effect 3, or a Standard Schema of a library such as Zod or Valibot`
}

const members = ["State", "Input", "Action", "View", "PrivateView", "Event", "Effect", "Answer", "AccountData"]

/** A definition whose schemas are all Effect's. One that has no others keeps its identity. */
export const withEffectSchemas = <Given extends object>(given: Given): Given => {
  const { match, onCommand, summary } = given as Readonly<Record<string, { readonly Options?: unknown } | undefined>>
  // Without their rules, these two are the game's own members.
  const names = [...members, ...onCommand ? ["Command"] : [], ...summary ? ["Summary"] : []]
  const Options = adapted(match?.Options)
  const changed = [
    ...names.map((name) => [name, adapted(Reflect.get(given, name))] as const),
    ["match", Options === match?.Options ? match : { ...match, Options }] as const
  ].filter(([name, member]) => member !== Reflect.get(given, name))
  return changed.length === 0 ? given : { ...given, ...Object.fromEntries(changed) }
}
