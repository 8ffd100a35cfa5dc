/**
 * The secrets of a private cluster. An invitation (`h1-…`) admits a node, and a player key (`p1-…`) admits only a thin
 * client. Each is 128 bits and a 32-bit checksum, written in Crockford's base 32.
 */
import { x25519 } from "@noble/curves/ed25519.js"
import { hkdf } from "@noble/hashes/hkdf.js"
import { sha256 } from "@noble/hashes/sha2.js"
import { bytesToHex, concatBytes, hexToBytes, randomBytes as secureBytes, utf8ToBytes } from "@noble/hashes/utils.js"
import { Either, Redacted } from "effect"
import { plainText } from "./Pasted.ts"

/** The text of an invitation. Logs and JSON show it as `<redacted>`. */
export type Invitation = Redacted.Redacted<string>
/** The text of a player key. */
export type PlayerKey = Redacted.Redacted<string>

const secretBytes = 16
const digits = "0123456789abcdefghjkmnpqrstvwxyz"
const digitCount = 32
const nouns = { "h1-": "invitation", "p1-": "player key" } as const
type Prefix = keyof typeof nouns

const write = (prefix: Prefix, secret: Uint8Array): string => {
  const checksum = sha256(concatBytes(utf8ToBytes(prefix), secret)).subarray(0, 4)
  const number = BigInt(`0x${bytesToHex(concatBytes(secret, checksum))}`)
  return prefix + Array.from(number.toString(32).padStart(digitCount, "0"), (one) => digits[parseInt(one, 32)]).join("")
}

/** Returns the secret, or what is wrong with the text. The message never quotes the text. */
const read = (prefix: Prefix, text: string): Either.Either<Uint8Array, string> => {
  const noun = nouns[prefix]
  const typed = plainText(text).toLowerCase().replace(/\s/g, "").replace(/^([hp])[il]-/, "$11-")
  if (!typed.startsWith(prefix)) {
    return Either.left(
      typed.startsWith("p1-")
        ? "This is a player key, which only thin clients can use. A node needs the invitation, which starts with h1-."
        : typed.startsWith("h1-")
        ? "This is an invitation. A thin client needs the player key, which starts with p1-."
        : `The ${noun} must start with ${prefix}.`
    )
  }
  const body = typed.slice(prefix.length).replaceAll("-", "").replaceAll("o", "0").replace(/[il]/g, "1")
  if (body.length !== digitCount) {
    return Either.left(
      `The ${noun} has ${body.length} characters after ${prefix} instead of ${digitCount}. Copy it again.`
    )
  }
  const number = Array.from(body).reduce((sum, one) => sum * 32n + BigInt(Math.max(0, digits.indexOf(one))), 0n)
  const secret = hexToBytes(number.toString(16).padStart(40, "0")).subarray(0, secretBytes)
  return write(prefix, secret) === prefix + body
    ? Either.right(secret)
    : Either.left(`The ${noun} has a typing error: its checksum does not match. Copy it again.`)
}

const parser = (prefix: Prefix) => (text: string): Either.Either<Redacted.Redacted<string>, string> =>
  Either.map(read(prefix, text), (secret) => Redacted.make(write(prefix, secret)))

const secretOf = (prefix: Prefix, text: Redacted.Redacted<string>): Uint8Array =>
  Either.getOrThrowWith(read(prefix, Redacted.value(text)), (problem) => new RangeError(problem))

/** Creates an invitation, by default from the system's secure random source. */
export const create = (randomBytes: (length: number) => Uint8Array = secureBytes): Invitation =>
  Redacted.make(write("h1-", randomBytes(secretBytes)))

/** Checks typed or pasted text, ignoring case and spaces. Returns the invitation in its usual spelling, or the problem. */
export const parse: (text: string) => Either.Either<Invitation, string> = parser("h1-")

/** Like `parse`, for a player key. */
export const parsePlayerKey: (text: string) => Either.Either<PlayerKey, string> = parser("p1-")

/** Derives a key for one purpose with HKDF-SHA-256. It reveals nothing about the secret or its other keys. */
export const deriveKey = (secret: Uint8Array, purpose: string, bytes: number = 32): Uint8Array =>
  hkdf(sha256, secret, utf8ToBytes("hostless 1"), utf8ToBytes(purpose), bytes)

/** The keys of a private cluster, 32 bytes each. */
export interface ClusterKeys {
  /** The pre-shared key of the handshake between nodes. */
  readonly links: Uint8Array
  /** Encrypts announcements. */
  readonly discovery: Uint8Array
  /** Encrypts the messages that nodes exchange through a meeting server. */
  readonly signalling: Uint8Array
  /** A public name for the cluster at brokers and meeting servers: 32 hex digits. */
  readonly topic: string
}

/** Throws a `RangeError` if the invitation is invalid. */
export const keysOf = (invitation: Invitation): ClusterKeys => {
  const secret = secretOf("h1-", invitation)
  return {
    links: deriveKey(secret, "links"),
    discovery: deriveKey(secret, "discovery"),
    signalling: deriveKey(secret, "signalling"),
    topic: bytesToHex(deriveKey(secret, "topic", 16))
  }
}

/** The X25519 secret key with which a cluster's servers prove themselves to thin clients. */
export const serverSecretOf = (invitation: Invitation): Uint8Array => deriveKey(secretOf("h1-", invitation), "servers")

const fingerprintOf = (publicKey: Uint8Array): string => write("p1-", deriveKey(publicKey, "player key", secretBytes))

/** Computing a public key takes milliseconds. */
const playerKeys = new WeakMap<Invitation, PlayerKey>()

/**
 * The key for a cluster's thin clients. It is a hash of the servers' public key, which is never sent in clear. Throws a
 * `RangeError` if the invitation is invalid.
 */
export const playerKeyOf = (invitation: Invitation): PlayerKey => {
  const playerKey = playerKeys.get(invitation)
    ?? Redacted.make(fingerprintOf(x25519.getPublicKey(serverSecretOf(invitation))))
  playerKeys.set(invitation, playerKey)
  return playerKey
}

/** Whether this is the public key of the servers that the player key belongs to. */
export const isServerOf = (playerKey: PlayerKey, publicKey: Uint8Array): boolean =>
  fingerprintOf(publicKey) === write("p1-", secretOf("p1-", playerKey))

/** The keys that thin clients share with the nodes, 32 bytes each. */
export interface ClientKeys {
  /** The pre-shared key of a client's session. */
  readonly sessions: Uint8Array
  /** Encrypts a client's search for servers, and the answers. */
  readonly discovery: Uint8Array
  /** The key in the links to the cluster's pages: 32 hex digits. */
  readonly page: string
}

/** Throws a `RangeError` if the player key is invalid. */
export const clientKeysOf = (playerKey: PlayerKey): ClientKeys => {
  const secret = secretOf("p1-", playerKey)
  return {
    sessions: deriveKey(secret, "client sessions"),
    discovery: deriveKey(secret, "client discovery"),
    page: bytesToHex(deriveKey(secret, "page", 16))
  }
}
