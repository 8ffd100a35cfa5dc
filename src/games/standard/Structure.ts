/**
 * Looks into the schemas of Zod 4 and Valibot, so that the parts of a value can be checked separately. Only containers are
 * taken apart. Every other schema, and every kind that is not listed here, is left to its library.
 */
import type { StandardSchemaV1 } from "@standard-schema/spec"
import { isContainer } from "../../core/data/StateHash.ts"
import type { Range } from "../../protocol/Filters.ts"
import { Problem, validate } from "./Library.ts"

type Node = StandardSchemaV1
/** Neither library has types for its internals that we could import. */
// oxlint-disable-next-line typescript/no-explicit-any -- see above
type Internals = any

export interface Fields {
  readonly kind: "fields"
  readonly named: ReadonlyMap<string, Node>
  /** The schema of every other field, or null if there may be none. */
  readonly others: Node | null
  /** The key that the output has for another field, or a `Problem`. */
  readonly keyOf?: (key: string) => unknown
  /** The output for a named field that is missing, or a `Problem`. */
  readonly absent?: (name: string) => unknown
}

export type Structure =
  & (
    | Fields
    | { readonly kind: "list"; readonly items: ReadonlyArray<Node>; readonly others: Node | null }
    | { readonly kind: "union"; readonly members: ReadonlyArray<Node> }
    /** It treats null and undefined in its own way, and passes other values on. */
    | { readonly kind: "wrapper"; readonly inner: Node }
    /** It accepts no container. `range` has numbers that it certainly accepts. A tag lists its values. */
    | { readonly kind: "scalar"; readonly range?: Range | null; readonly isTag?: boolean }
  )
  & {
    /** Runs the schema's refinements and transforms on the output of its parts. It returns the output, or a `Problem`. */
    readonly finish?: ((value: unknown) => unknown) | undefined
    readonly transforms?: boolean
  }

const refused = /* @__PURE__ */ new Problem("is invalid")

const anything: Node = { "~standard": { version: 1, vendor: "hostless", validate: (value) => ({ value }) } }

const anyNumber: Range = { min: -Number.MAX_VALUE, max: Number.MAX_VALUE, isWhole: false }

/** Null if one of the checks is neither a bound nor one for integers. */
const rangeWithin = (limits: ReadonlyArray<Partial<Range> | null>): Range | null =>
  limits.reduce<Range | null>((range, limit) =>
    range && limit && {
      min: Math.max(range.min, limit.min ?? range.min),
      max: Math.min(range.max, limit.max ?? range.max),
      isWhole: limit.isWhole ?? range.isWhole
    }, anyNumber)

/** `only` makes an object schema with just this field, so that the library decides what a missing one means. */
const fields = (named: object, others: Node | null, only: (one: object) => Node): Fields => ({
  kind: "fields",
  named: new Map(Object.entries(named)),
  others,
  absent: (name) => {
    const output = validate(only({ [name]: Reflect.get(named, name) }), {})
    return output instanceof Problem ? refused : Object.values(output as object)[0]
  }
})

// -------------------------------------------------------------------- Zod

const zodLimit = ({ check, format, inclusive, value }: Internals): Partial<Range> | null => {
  if (check === "number_format") return format === "safeint" ? { isWhole: true } : null
  const margin = inclusive ? 0 : Math.abs(value) * Number.EPSILON + Number.MIN_VALUE
  return check === "greater_than" ? { min: value + margin } : check === "less_than" ? { max: value - margin } : null
}

const zodRecord = ({ keyType, partial, valueType }: Internals): Fields => {
  const { values } = keyType._zod
  if (values !== undefined && !partial) {
    const named = new Map(Array.from(values, (key) => [String(key), valueType]))
    const absent = (): unknown => valueType._zod.optin ? validate(valueType, undefined) : refused
    return { kind: "fields", named, others: null, absent }
  }
  const keyOf = (key: string): unknown => {
    const output = validate(keyType, key)
    return output instanceof Problem && /^-?\d+(\.\d+)?$/.test(key) ? validate(keyType, Number(key)) : output
  }
  return { kind: "fields", named: new Map(), others: valueType, keyOf }
}

const zodParts = ({ constr, def, innerType }: Internals): Structure | null => {
  switch (def.type) {
    case "object": {
      const others = def.catchall?._zod.def.type === "never" ? null : def.catchall ?? null
      return fields(def.shape, others, (shape) => new constr({ type: "object", shape }))
    }
    case "record":
      return def.mode === "loose" ? null : zodRecord(def)
    case "array":
      return { kind: "list", items: [], others: def.element }
    case "tuple":
      return { kind: "list", items: def.items, others: def.rest ?? null }
    case "union":
      // `z.xor` refuses a value that fits two members.
      return def.inclusive === false && !def.discriminator ? null : { kind: "union", members: def.options }
    case "default":
    case "lazy":
    case "nonoptional":
    case "nullable":
    case "optional":
    case "prefault":
    case "readonly":
      return { kind: "wrapper", inner: def.innerType ?? innerType }
    case "pipe":
      // A codec has a transform of its own, and `z.preprocess` begins with one.
      return def.transform || def.in._zod.def.type === "transform"
        ? null
        : { kind: "wrapper", inner: def.in, finish: (value) => validate(def.out, value), transforms: true }
    default:
      return null
  }
}

const ofZod = (node: Internals): Structure | null => {
  const { def } = node
  const checks: ReadonlyArray<Internals> = (def.checks ?? []).map((check: Internals) => check._zod)
  if (def.type === "number") {
    const limits = [...def.check ? [def] : [], ...checks.map((check) => check.def)].map(zodLimit)
    return { kind: "scalar", range: rangeWithin(limits) }
  }
  if (["boolean", "enum", "literal", "null", "string"].includes(def.type)) {
    return { kind: "scalar", isTag: node.values !== undefined }
  }
  const parts = zodParts(node)
  if (parts === null || checks.length === 0) return parts
  const finish = (given: unknown): unknown => {
    const payload = { value: parts.finish ? parts.finish(given) : given, issues: [] }
    if (payload.value instanceof Problem) return payload.value
    for (const check of checks) {
      const pending = check.def.when?.(payload) === false ? undefined : check.check(payload)
      if (pending instanceof Promise) pending.catch(() => {})
      if (pending instanceof Promise || payload.issues.length > 0) return refused
    }
    return payload.value
  }
  return { ...parts, finish, transforms: parts.transforms || checks.some(({ def }) => def.check === "overwrite") }
}

// -------------------------------------------------------------------- Valibot

const valibotLimit = ({ requirement, type }: Internals): Partial<Range> | null => {
  if (type === "integer" || type === "safe_integer") return { isWhole: true }
  return type === "min_value" ? { min: requirement } : type === "max_value" ? { max: requirement } : null
}

const valibotPipe = ([first, ...rest]: ReadonlyArray<Internals>): Structure => {
  const steps = rest.filter(({ kind, type }) => kind !== "metadata" && !["brand", "flavor", "readonly"].includes(type))
  const transforms = steps.some(({ kind }) => kind !== "validation")
  const inner = structureOf(first)
  if (inner?.kind === "scalar" && !transforms) {
    return { ...inner, range: rangeWithin([inner.range ?? null, ...steps.map(valibotLimit)]) }
  }
  const finish = (value: unknown): unknown => {
    let dataset: Internals = { typed: true, value }
    for (const step of steps) {
      dataset = step["~run"](dataset, {})
      if (dataset.issues) return refused
    }
    return dataset.value
  }
  return { kind: "wrapper", inner: first, finish, transforms }
}

const ofValibot = (node: Internals): Structure | null => {
  if (node.async || node.fallback !== undefined) return null
  if (node.pipe) return valibotPipe(node.pipe)
  const others = node.type.startsWith("loose_") ? anything : node.rest ?? null
  switch (node.type) {
    case "loose_object":
    case "object":
    case "object_with_rest":
    case "strict_object":
      return fields(node.entries, others, (entries) => node.reference(entries, node.rest))
    case "record":
      return { kind: "fields", named: new Map(), others: node.value, keyOf: (key) => validate(node.key, key) }
    case "array":
      return { kind: "list", items: [], others: node.item }
    case "loose_tuple":
    case "strict_tuple":
    case "tuple":
    case "tuple_with_rest":
      return { kind: "list", items: node.items, others }
    case "union":
    case "variant":
      return { kind: "union", members: node.options }
    case "lazy":
      // A getter with a parameter chooses the schema by the value.
      return node.getter.length > 0 ? null : { kind: "wrapper", inner: node.getter() }
    case "exact_optional":
    case "non_nullable":
    case "non_nullish":
    case "non_optional":
    case "nullable":
    case "nullish":
    case "optional":
    case "undefinedable":
      return { kind: "wrapper", inner: node.wrapped }
    case "number":
      return { kind: "scalar", range: anyNumber }
    case "boolean":
    case "null":
    case "string":
      return { kind: "scalar" }
    case "enum":
    case "literal":
    case "picklist":
      return { kind: "scalar", isTag: true }
    default:
      return null
  }
}

// -------------------------------------------------------------------- both

export const isKnownLibrary = (schema: Node): boolean => "_zod" in schema || schema["~standard"].vendor === "valibot"

const structures = /* @__PURE__ */ new WeakMap<Node, Structure | null>()

/** Null if only the library can check a value. */
export const structureOf = (schema: Node): Structure | null => {
  if (!structures.has(schema)) {
    structures.set(schema, "_zod" in schema ? ofZod(schema._zod) : isKnownLibrary(schema) ? ofValibot(schema) : null)
  }
  return structures.get(schema) ?? null
}

export const isPlainRecord = (value: unknown): value is Readonly<Record<string, unknown>> => {
  if (!isContainer(value)) return false
  const prototype: object | null = Object.getPrototypeOf(value)
  return prototype === Object.prototype || prototype === null || Object.getPrototypeOf(prototype) === null
}

/** The libraries differ in what they do with such a key in a record. */
export const isSpecialKey = (key: string): boolean =>
  key === "constructor" || key === "prototype" || key === "__proto__"
