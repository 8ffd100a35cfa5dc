/**
 * Encrypts single messages with a key that a whole cluster shares, where there is no session: announcements and
 * signalling. It uses XChaCha20-Poly1305, whose nonces are long enough to be random. It does not detect replays.
 */
import { xchacha20poly1305 } from "@noble/ciphers/chacha.js"
import { concatBytes } from "@noble/hashes/utils.js"

const nonceBytes = 24

export const seal = (key: Uint8Array, plain: Uint8Array, randomBytes: (length: number) => Uint8Array): Uint8Array => {
  const nonce = randomBytes(nonceBytes)
  return concatBytes(nonce, xchacha20poly1305(key, nonce).encrypt(plain))
}

/** Returns null if the message was altered or sealed with another key. */
export const open = (key: Uint8Array, sealed: Uint8Array): Uint8Array | null => {
  try {
    return xchacha20poly1305(key, sealed.subarray(0, nonceBytes)).decrypt(sealed.subarray(nonceBytes))
  } catch {
    return null
  }
}
