/** The ways in which a difference travels in the encoding `edits`. */
import type { Schema } from "effect"
import { BitWriter, readAs, Unreadable } from "../../../src/core/data/codec/Bits.ts"
import { compile } from "../../../src/core/data/codec/Codec.ts"
import { Memo } from "../../../src/core/data/codec/Memo.ts"
import { apply, diff, isPatch } from "../../../src/core/data/Delta.ts"
import { decodeBody, encodeBody } from "../../../src/protocol/Frame.ts"

export interface Carrier {
  readonly write: (value: unknown, base: unknown) => Uint8Array
  // oxlint-disable-next-line typescript/no-explicit-any -- each test has its own schema
  readonly read: (bytes: Uint8Array, base: unknown) => any
}

const packed = (schema: Schema.Schema.AnyNoContext, isExact: boolean, memo: Memo | null): Carrier => {
  const codec = compile(schema, { isExact })
  const out = Object.assign(new BitWriter(), { encoding: "edits", memo })
  return {
    write: (value, base) => {
      out.clear()
      codec.write(out, value, base)
      return out.taken()
    },
    read: (bytes, base) => readAs("edits", bytes, (from) => codec.read(from, base))
  }
}

export const carriers = {
  shared: (schema) => packed(schema, false, null),
  private: (schema) => packed(schema, false, new Memo()),
  exact: (schema) => packed(schema, true, null),
  patch: (_) => ({
    write: (value, base) => encodeBody(diff(base, value, "edits"), "msgpack"),
    read: (bytes, base) => {
      const patch = decodeBody(bytes)
      return isPatch(patch) ? apply(base, patch) : new Unreadable("invalid patch")
    }
  })
} satisfies Record<string, (schema: Schema.Schema.AnyNoContext) => Carrier>
