/**
 * ChaCha20-Poly1305 with the keys of a finished handshake. The library's own cipher is not used here, because its
 * counter wraps at 2³² and would then repeat a nonce.
 */
import { chacha20poly1305 } from "@noble/ciphers/chacha.js"
import { deriveKey } from "../../../protocol/Invitation.ts"
import type { Session } from "./Handshake.ts"
import { keyBytes } from "./KeyPair.ts"

export const tagBytes = 16
const nonce = new Uint8Array(12)
const nonceView = new DataView(nonce.buffer)

/** Noise's nonce: four zero bytes and a 64-bit little-endian counter. The cipher must be used at once. */
const cipherAt = (key: Uint8Array, counter: number) => {
  nonceView.setUint32(4, counter >>> 0, true)
  nonceView.setUint32(8, Math.floor(counter / 2 ** 32), true)
  return chacha20poly1305(key, nonce)
}

const decrypt = (key: Uint8Array, counter: number, sealed: Uint8Array): Uint8Array | null => {
  try {
    return cipherAt(key, counter).decrypt(sealed)
  } catch {
    return null
  }
}

/** A stream's key is replaced after this many messages. */
const rekeyEvery = 2 ** 16

/** `REKEY` of the Noise specification, section 4.2. */
const rekeyed = (key: Uint8Array): Uint8Array =>
  chacha20poly1305(key, new Uint8Array(12).fill(0xff, 4)).encrypt(new Uint8Array(keyBytes)).subarray(0, keyBytes)

/** One direction of an ordered stream. Both ends count the messages, so a repeated or missing one fails to open. */
export class StreamCipher {
  constructor(private key: Uint8Array, private counter: number = 0) {}

  seal(plain: Uint8Array): Uint8Array {
    const sealed = cipherAt(this.key, this.counter).encrypt(plain)
    this.advance()
    return sealed
  }

  /** Returns null unless this is the next message, unaltered. */
  open(sealed: Uint8Array): Uint8Array | null {
    const plain = decrypt(this.key, this.counter, sealed)
    if (plain !== null) this.advance()
    return plain
  }

  private advance(): void {
    this.counter += 1
    if (this.counter % rekeyEvery === 0) this.key = rekeyed(this.key)
  }
}

/** 48 bits last for nine years at a million datagrams a second. */
const counterBytes = 6
/** The bytes that `DatagramCipher.seal` adds. */
const datagramOverheadBytes = counterBytes + tagBytes

/** Both directions of a channel that may lose, repeat or reorder messages. Each message carries its counter. */
export class DatagramCipher {
  private readonly sendKey: Uint8Array
  private readonly receiveKey: Uint8Array
  private sent = 0
  private newest = 0
  /** The counters accepted within the window, each at its remainder. */
  private readonly accepted: Float64Array

  /**
   * `channel` separates the keys of a session's channels; create one cipher for each. A message is accepted once, and
   * only if it is fewer than `window` messages behind the newest. The default accepts only messages newer than all others.
   */
  constructor({ receiveKey, sendKey }: Session, channel: string, window: number = 1) {
    this.sendKey = deriveKey(sendKey, channel)
    this.receiveKey = deriveKey(receiveKey, channel)
    this.accepted = new Float64Array(window)
  }

  /** Returns the counter and the ciphertext, after `headerBytes` zero bytes for the caller to fill. */
  seal(plain: Uint8Array, headerBytes: number = 0): Uint8Array {
    const counter = ++this.sent
    const sealed = new Uint8Array(headerBytes + plain.length + datagramOverheadBytes)
    for (let at = 0; at < counterBytes; at++) sealed[headerBytes + at] = counter / 2 ** (8 * at)
    sealed.set(cipherAt(this.sendKey, counter).encrypt(plain), headerBytes + counterBytes)
    return sealed
  }

  /** Takes a message without its header. Returns null if it is altered, repeated or too old. */
  open(sealed: Uint8Array): Uint8Array | null {
    if (sealed.length < datagramOverheadBytes) return null
    let counter = 0
    for (let at = 0; at < counterBytes; at++) counter += sealed[at]! * 2 ** (8 * at)
    const { accepted } = this
    if (counter <= this.newest - accepted.length || accepted[counter % accepted.length] === counter) return null
    const plain = decrypt(this.receiveKey, counter, sealed.subarray(counterBytes))
    if (plain === null) return null
    accepted[counter % accepted.length] = counter
    this.newest = Math.max(this.newest, counter)
    return plain
  }
}
