/** Plain data in schemas. `PlainJson.ts` defines it, and needs no Effect. */
import { Schema } from "effect"
import { limited } from "./described/Limited.ts"

export { checkJson, depthMax, FrameError, fromJson, refuseProto, toJson } from "./PlainJson.ts"

/** A schema for a byte field with a size limit. Decoded bytes are a copy, so the receiver may keep them. */
export const bytesUpTo = (bytesMax: number) =>
  Schema.Uint8ArrayFromSelf.pipe(
    limited({ maxLength: bytesMax }, { message: () => `at most ${bytesMax} bytes` })
  )
