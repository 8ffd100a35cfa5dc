/**
 * Writes MessagePack. Input hashes cover these bytes, so they must never change, and the library's version is pinned:
 * integers take their shortest form, those beyond 32 bits are floats, and `undefined` is nil.
 */
import { Encoder } from "@msgpack/msgpack"

export class MsgpackWriter {
  private readonly encoder = new Encoder({ useBigInt64: true, maxDepth: 1_000 })

  /** The result is valid until the next call. Throws for functions, symbols and cycles. */
  write(value: unknown): Uint8Array {
    try {
      return this.encoder.encodeSharedRef(value)
    } catch (cause) {
      throw explained(cause)
    }
  }
}

/** A game's author sees these errors, and the library's wording does not say what is wrong with the value. */
const explained = (cause: unknown): unknown => {
  const message = cause instanceof Error ? cause.message : ""
  const value = message.startsWith("Too deep objects")
    ? "a value that is nested too deeply or contains itself"
    : message.startsWith("Unrecognized object")
    ? message.includes("Symbol") ? "a symbol" : "a function"
    : null
  return value === null ? cause : new Error(`Cannot encode ${value}.`, { cause })
}
