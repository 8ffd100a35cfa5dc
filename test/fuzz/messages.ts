/** Generates messages from schemas. They mention only a few nodes, so that they relate to each other. */
import { Arbitrary, Schema } from "effect"
import { encodeFrame } from "../../src/protocol/Frame.ts"
import type { PeerId } from "../../src/protocol/Ids.ts"
import { idOf } from "../../src/tools/transportkit/LinkNodes.ts"
import { plain } from "../protocol/plain.ts"
import { FastCheck, testSeed } from "../setup/chance.ts"

const uuid = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/

/** Replaces every id with the id of one of these nodes. */
export const about = (ids: ReadonlyArray<PeerId>, value: unknown): unknown => {
  if (typeof value === "string") return uuid.test(value) ? ids[parseInt(value.slice(0, 8), 16) % ids.length] : value
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return value
  if (Array.isArray(value)) return value.map((one) => about(ids, one))
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, about(ids, inner)]))
}

/** Splits a schema into one schema per message type. */
const kindsOf = (schema: Schema.Schema.AnyNoContext): ReadonlyArray<Schema.Schema.AnyNoContext> =>
  schema.ast._tag === "Union" ? schema.ast.types.flatMap((ast) => kindsOf(Schema.make(ast))) : [schema]

/** The minimum number of samples per type. */
const ofKindMin = 3

/** Roughly the given number of samples, including some of every type. */
export const valuesOf = (
  schema: Schema.Schema.AnyNoContext,
  many: number,
  seed = testSeed
): ReadonlyArray<unknown> => {
  const kinds = kindsOf(schema)
  const numRuns = Math.max(ofKindMin, Math.ceil(many / kinds.length))
  return kinds.flatMap((kind) =>
    FastCheck.sample(Arbitrary.make(kind).map(plain).filter(Schema.is(kind)), { numRuns, seed })
  )
}

const nodes = [1, 2, 3].map(idOf)

/** One stream per message, plus one with all of them. `frameOf` builds each frame's content. */
export const streamsOf = (
  schema: Schema.Schema.AnyNoContext,
  frameOf: (message: unknown) => unknown = (message) => message,
  format: "json" | "msgpack" = "msgpack"
): ReadonlyArray<Uint8Array> => {
  const frames = valuesOf(schema, 24).map((message) => encodeFrame(frameOf(about(nodes, message)), format))
  return [...frames, Buffer.concat(frames.filter((_, i) => i % ofKindMin === 0).slice(0, 16))]
}
