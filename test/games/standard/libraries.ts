/** The same few schemas in each library. The tests build theirs from these, so the types are loose. */
// oxlint-disable typescript/no-explicit-any -- The libraries have no types in common.
import { scope, type } from "arktype"
import * as v from "valibot"
import { z } from "zod"
import { Schema } from "../../../src/entries/games.ts"

export interface Library {
  readonly number: any
  readonly string: any
  readonly unknown: any
  readonly literal: (value: string) => any
  readonly object: (fields: Record<string, any>) => any
  /** It allows other fields explicitly. */
  readonly open: (fields: Record<string, any>) => any
  /** An object in a union with a larger one. ArkType would merge the two unless they refuse other fields. */
  readonly member: (fields: Record<string, any>) => any
  readonly list: (item: any) => any
  readonly tuple: (...items: Array<any>) => any
  readonly record: (value: any) => any
  readonly nullable: (inner: any) => any
  readonly union: (...members: Array<any>) => any
  readonly refined: (inner: any, holds: (value: any) => boolean) => any
  readonly mapped: (inner: any, map: (value: any) => unknown) => any
  /** A number that is 7 unless it is given, as a field. */
  readonly seven: any
  readonly trimmed: any
  /** `{ n: number, kids: Tree[] }` */
  readonly tree: any
}

const EffectTree: any = Schema.Struct({ n: Schema.Number, kids: Schema.Array(Schema.suspend(() => EffectTree)) })
const ZodTree: any = z.object({ n: z.number(), kids: z.array(z.lazy(() => ZodTree)) })
const ValibotTree: any = v.object({ n: v.number(), kids: v.array(v.lazy(() => ValibotTree)) })
const ark: any = type

export const libraries = {
  Effect: {
    number: Schema.Number,
    string: Schema.String,
    unknown: Schema.Unknown,
    literal: Schema.Literal,
    object: Schema.Struct,
    open: (fields) => Schema.Struct(fields, { key: Schema.String, value: Schema.Unknown }),
    member: Schema.Struct,
    list: Schema.Array,
    tuple: Schema.Tuple,
    record: (value) => Schema.Record({ key: Schema.String, value }),
    nullable: Schema.NullOr,
    union: Schema.Union,
    refined: (inner, holds) => inner.pipe(Schema.filter(holds)),
    mapped: (inner, decode) => Schema.transform(inner, Schema.Unknown, { decode, encode: (value) => value }),
    seven: Schema.optionalWith(Schema.Number, { default: () => 7 }),
    trimmed: Schema.Trim,
    tree: EffectTree
  },
  Zod: {
    number: z.number(),
    string: z.string(),
    unknown: z.unknown(),
    literal: z.literal,
    object: z.object,
    open: z.looseObject,
    member: z.object,
    list: z.array,
    tuple: (...items) => z.tuple(items as never),
    record: (value) => z.record(z.string(), value),
    nullable: z.nullable,
    union: (...members) => z.union(members),
    refined: (inner, holds) => inner.refine(holds),
    mapped: (inner, map) => inner.transform(map),
    seven: z.number().default(7),
    trimmed: z.string().trim(),
    tree: ZodTree
  },
  Valibot: {
    number: v.number(),
    string: v.string(),
    unknown: v.unknown(),
    literal: v.literal,
    object: v.object,
    open: v.looseObject,
    member: v.object,
    list: v.array,
    tuple: (...items) => v.tuple(items),
    record: (value) => v.record(v.string(), value),
    nullable: v.nullable,
    union: (...members) => v.union(members),
    refined: (inner, holds) => v.pipe(inner, v.check(holds)),
    mapped: (inner, map) => v.pipe(inner, v.transform(map)),
    seven: v.optional(v.number(), 7),
    trimmed: v.pipe(v.string(), v.trim()),
    tree: ValibotTree
  },
  ArkType: {
    number: type("number"),
    string: type("string"),
    unknown: type("unknown"),
    literal: (value) => type.unit(value),
    object: (fields) => ark(fields),
    open: (fields) => ark({ ...fields, "[string]": "unknown" }),
    member: (fields) => ark({ ...fields, "+": "reject" }),
    list: (item) => item.array(),
    tuple: (...items) => ark(items),
    record: (value) => ark({ "[string]": value }),
    nullable: (inner) => inner.or("null"),
    union: (...members) => members.reduce((all, member) => all.or(member)),
    refined: (inner, holds) => inner.narrow((value: unknown) => holds(value)),
    mapped: (inner, map) => inner.pipe((value: unknown) => map(value)),
    seven: "number = 7",
    trimmed: type("string.trim"),
    tree: scope({ tree: { n: "number", kids: "tree[]" } }).export().tree
  }
} satisfies Record<string, Library>
