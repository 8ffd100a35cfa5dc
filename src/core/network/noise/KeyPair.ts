/** X25519 key pairs. Node's implementation is used where it exists, because it is many times faster than `@noble`'s. */
import { x25519 } from "@noble/curves/ed25519.js"
import { concatBytes } from "@noble/hashes/utils.js"
import type * as NodeCrypto from "node:crypto"

export const keyBytes = 32

/** The secret key stays inside `agree`, so logging a key pair cannot reveal it. */
export interface KeyPair {
  readonly publicKey: Uint8Array
  /** The Diffie-Hellman secret shared with the owner of `publicKey`. Throws for a key of low order. */
  readonly agree: (publicKey: Uint8Array) => Uint8Array
}

export const portableKeyPair = (secretKey: Uint8Array): KeyPair => ({
  publicKey: x25519.getPublicKey(secretKey),
  agree: (publicKey) => x25519.getSharedSecret(secretKey, publicKey)
})

/** The PKCS #8 encoding of an X25519 secret key, up to the key itself (RFC 8410). */
const pkcs8Prefix = Uint8Array.of(48, 46, 2, 1, 0, 48, 5, 6, 3, 43, 101, 110, 4, 34, 4, 32)

const nativeKeyPair = (crypto: typeof NodeCrypto, secretKey: Uint8Array): KeyPair => {
  const der = Buffer.from(concatBytes(pkcs8Prefix, secretKey).buffer)
  const privateKey = crypto.createPrivateKey({ key: der, format: "der", type: "pkcs8" })
  return {
    publicKey: Uint8Array.from(
      Buffer.from(crypto.createPublicKey(privateKey).export({ format: "jwk" }).x!, "base64url")
    ),
    agree: (theirs) => {
      const key = { kty: "OKP", crv: "X25519", x: Buffer.from(theirs).toString("base64url") }
      return crypto.diffieHellman({ privateKey, publicKey: crypto.createPublicKey({ key, format: "jwk" }) })
    }
  }
}

/** The key pair of a secret key, which is any 32 random bytes. */
export const keyPairOf = (secretKey: Uint8Array): KeyPair => {
  // Not an import, which a browser bundler would try to resolve.
  const crypto = globalThis.process?.getBuiltinModule?.("node:crypto")
  return crypto === undefined ? portableKeyPair(secretKey) : nativeKeyPair(crypto, secretKey)
}
