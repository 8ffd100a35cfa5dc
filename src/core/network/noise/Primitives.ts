/** The parts of `sodium-universal`, `b4a` and `nanoassert` that `Library.ts` calls, provided by `@noble`. */
import { chacha20poly1305 } from "@noble/ciphers/chacha.js"
import { blake2b } from "@noble/hashes/blake2.js"
import { joined } from "../../../protocol/Bytes.ts"

type Bytes = Uint8Array

export const sodium = {
  crypto_aead_chacha20poly1305_ietf_NPUBBYTES: 12,
  crypto_aead_chacha20poly1305_ietf_ABYTES: 16,
  crypto_aead_chacha20poly1305_ietf_encrypt: (out: Bytes, text: Bytes, ad: Bytes, _: null, nonce: Bytes, key: Bytes) =>
    out.set(chacha20poly1305(key, nonce, ad).encrypt(text)),
  crypto_aead_chacha20poly1305_ietf_decrypt: (out: Bytes, _: null, text: Bytes, ad: Bytes, nonce: Bytes, key: Bytes) =>
    out.set(chacha20poly1305(key, nonce, ad).decrypt(text)),
  crypto_generichash: (out: Bytes, input: Bytes) => out.set(blake2b(input)),
  crypto_generichash_batch: (out: Bytes, inputs: ReadonlyArray<Bytes>) => out.set(blake2b(joined(inputs))),
  sodium_memzero: (secret: Bytes) => void secret.fill(0)
}

export const bytes = {
  alloc: (length: number): Bytes => new Uint8Array(length),
  allocUnsafeSlow: (length: number): Bytes => new Uint8Array(length),
  from: (value: string | ArrayLike<number>): Bytes =>
    typeof value === "string" ? new TextEncoder().encode(value) : Uint8Array.from(value),
  concat: joined,
  isBuffer: (value: unknown): boolean => ArrayBuffer.isView(value)
}

export const assert = (holds: boolean, message?: string): void => {
  if (!holds) throw new Error(message)
}
