/** Readers that decode untrusted bytes with a schema. They return null for invalid input and never throw. */
import { Either, type Schema } from "effect"
import { decodeBody } from "./Frame.ts"
import { checkJson, FrameError, fromJson } from "./PlainData.ts"
import { decoder } from "./Validation.ts"

const fromUtf8 = new TextDecoder("utf-8", { fatal: true })

/** Creates a reader that parses the bytes with `parse` and validates the result. */
export const reader = <A, I>(schema: Schema.Schema<A, I>, parse: (bytes: Uint8Array) => unknown) => {
  const decode = decoder(schema)
  return (bytes: Uint8Array): A | null => {
    try {
      return Either.getOrNull(decode(parse(bytes)))
    } catch {
      return null
    }
  }
}

/** Creates a reader for frame bodies. */
export const bodyReader = <A, I>(schema: Schema.Schema<A, I>) => reader(schema, decodeBody)

/** Creates a reader for UTF-8 JSON of at most `bytesMax` bytes. */
export const jsonReader = <A, I>(schema: Schema.Schema<A, I>, bytesMax: number) =>
  reader(schema, (bytes) => {
    if (bytes.length > bytesMax) throw new FrameError("too long")
    checkJson(bytes)
    return fromJson(fromUtf8.decode(bytes))
  })
