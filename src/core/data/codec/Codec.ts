/**
 * A compact bit codec for a schema's values, written either in full or as a delta against a base that both ends hold.
 * Each schema is compiled once into plain functions.
 *
 * A decoded value always satisfies the schema, whatever the input: the schema's own filters check any constraint that
 * the encoding does not enforce.
 */
import type { Schema } from "effect"
import { passes } from "../../../protocol/Filters.ts"
import { anything, exactGuardOf, guardOf, plainForm, sharingForm } from "../../../protocol/PlainForm.ts"
import { movesOf } from "../checks/Counterparts.ts"
import { diff } from "../Delta.ts"
import { sourcesOf } from "../edits/Lists.ts"
import { type Codec, type CodecOptions, compileWith } from "./Compiler.ts"
import type { CodecTools } from "./Tools.ts"

export type { Codec }

const tools: CodecTools = {
  anything,
  passes,
  guardOf,
  exactGuardOf,
  foreignGuardOf: ({ accepts }) => (value) => accepts(value, true, undefined),
  plainForm,
  sharingForm,
  sourcesOf,
  movesOf,
  diff
}

/**
 * Compiles a codec. Do this once per schema, since it costs as much as a few hundred messages. An exact codec is for
 * values that rules compute with: it rounds nothing, and keeps the sign of zero and the order of a record's keys.
 * The codec of a view keeps that order too. It is never stored, so it may follow the outline of a foreign schema.
 */
export const compile = <A, I>(schema: Schema.Schema<A, I>, options: CodecOptions = {}): Codec<A> =>
  compileWith(tools, schema.ast, options)
