/**
 * The cryptography of joining by code. A code only names a meeting topic, so anybody may be listening. The guest and the
 * admitting player agree on a key (X25519), and compare three pictures that are derived from it. The guest commits to its
 * public key before it sees the other one, so a man in the middle cannot search for keys that give the same pictures: each
 * attempt succeeds once in 262,144. This is the numeric comparison of Bluetooth and ZRTP.
 */
import { sha256 } from "@noble/hashes/sha2.js"
import { bytesToHex, concatBytes, utf8ToBytes } from "@noble/hashes/utils.js"
import { deriveKey } from "../../protocol/Invitation.ts"
import type { KeyPair } from "../network/noise/KeyPair.ts"

/** 64 emoji that differ in shape, and that all supported browsers have. */
export const pictures: ReadonlyArray<string> = Array.from(
  "🐶🐱🦁🐴🦄🐷🐘🐰🐼🐓🐧🐢🐟🐙🦋🌷🌳🌵🍄🌍🌙🔥🍌🍎🍓🌽🍕🎂🤖🎩👓🔧"
    + "🎅👍🌂⌛⏰🎁💡📕📎🔒🔑🔨🏁🚂🚲🚀🏆⚽🎸🎺🔔⚓🎧📌🐝🐍🦀🌈🍦🎈👑🏠"
)

/** Where a code's players meet. `game` keeps the games at one meeting server apart. */
export const meetingOf = (game: string, code: string): { readonly topic: string; readonly key: Uint8Array } => {
  const secret = utf8ToBytes(`${code} ${game}`)
  return { topic: bytesToHex(deriveKey(secret, "code topic", 16)), key: deriveKey(secret, "code messages") }
}

export const commitmentOf = (publicKey: Uint8Array, name: string | null): string =>
  bytesToHex(sha256(concatBytes(Uint8Array.of(publicKey.length), publicKey, utf8ToBytes(name ?? ""))))

export interface Agreement {
  /** The pictures that both screens show. */
  readonly check: string
  /** Encrypts the invitation. */
  readonly key: Uint8Array
}

/** `admitting` is the admitting player's public key. Returns null if the other side's key is invalid. */
export const agree = (
  own: KeyPair,
  theirs: Uint8Array,
  commitment: string,
  admitting: Uint8Array
): Agreement | null => {
  try {
    const secret = own.agree(theirs)
    const transcript = `${commitment} ${bytesToHex(admitting)}`
    const check = Array.from(deriveKey(secret, `check ${transcript}`, 3), (byte) => pictures[byte % pictures.length])
    return { check: check.join(" "), key: deriveKey(secret, `invitation ${transcript}`) }
  } catch {
    return null
  }
}
