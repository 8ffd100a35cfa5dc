/**
 * Writes MessagePack. Input hashes cover these bytes, so they must never change, and the library's version is pinned:
 * integers take their shortest form, those beyond 32 bits are floats, and `undefined` is nil.
 */
import { Encoder } from "@msgpack/msgpack"

const depthMax = 1_000

export class MsgpackWriter {
  private readonly encoder = new Encoder({ useBigInt64: true, maxDepth: depthMax })

  /** The result is valid until the next call. Throws for functions, symbols and cycles. */
  write(value: unknown): Uint8Array {
    try {
      return this.encoder.encodeSharedRef(value)
    } catch (cause) {
      // A game's author sees this error, and the library's wording does not say what is wrong with the value.
      const flaw = flawIn(value, 1)
      throw flaw === null ? cause : new Error(`Cannot encode ${flaw}.`, { cause })
    }
  }
}

/** Describes the first part of a value that cannot be encoded, or returns null. The root has depth 1. */
const flawIn = (value: unknown, depth: number): string | null => {
  if (depth > depthMax) return "a value that is nested too deeply or contains itself"
  if (typeof value === "function" || typeof value === "symbol") return `a ${typeof value}`
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return null
  for (const part of Object.values(value)) {
    const flaw = flawIn(part, depth + 1)
    if (flaw !== null) return flaw
  }
  return null
}
