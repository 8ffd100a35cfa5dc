/**
 * A deterministic generator for hidden information, such as the order of a deck. Its numbers are the ChaCha20 keystream
 * of a 128-bit secret, so players cannot predict later draws from the ones they have seen. Its state is plain data.
 */
import { chacha20orig } from "@noble/ciphers/chacha.js"
import { bytesToHex, hexToBytes } from "@noble/ciphers/utils.js"

/** The generator's state. It is immutable; each draw returns the next state. Never put it into a view. */
export interface SecretRandom {
  /** 128 bits in hexadecimal. */
  readonly key: string
  /** The number of 32-bit words drawn so far. */
  readonly drawn: number
}

const keyBytes = 16
const blockWords = 16
const wordValues = 2 ** 32

/** One 64-byte block of the keystream with this nonce. */
const blockOf = (key: string, nonce: number, block: number): Uint8Array => {
  const nonceBytes = new Uint8Array(8)
  new DataView(nonceBytes.buffer).setUint32(0, nonce, true)
  return chacha20orig(hexToBytes(key), nonceBytes, new Uint8Array(blockWords * 4), undefined, block)
}

/** The generator of a room's match number `round`. Its key reveals neither the room's secret nor another match's key. */
export const derive = (secret: string, round: number): SecretRandom => ({
  key: bytesToHex(blockOf(secret, round, 0).subarray(0, keyBytes)),
  drawn: 0
})

/**
 * Creates a predictable generator from the low 32 bits of a seed, for tests and for games with `prediction`.
 * @example
 * ```ts
 * import { SecretRandom } from "hostless/games"
 *
 * const [deck] = SecretRandom.shuffle(SecretRandom.forTest(42), ["A", "K", "Q", "J"])
 * ```
 */
export const forTest = (seed: number): SecretRandom => derive("00".repeat(keyBytes), seed >>> 0)

/** Draws several numbers, computing each block of the keystream only once. */
export class Draws {
  private readonly key: string
  private drawn: number
  private block: DataView | null = null

  constructor(random: SecretRandom) {
    if (typeof random?.key !== "string") {
      throw new TypeError(
        "SecretRandom needs the generator that initial receives as its third argument. A room has one only if its game "
          + "had privateView or hasSecrets when it was opened. In a test, pass SecretRandom.forTest(seed)"
      )
    }
    this.key = random.key
    this.drawn = random.drawn
  }

  get next(): SecretRandom {
    return { key: this.key, drawn: this.drawn }
  }

  /** Rejection sampling avoids modulo bias. */
  below(limit: number): number {
    const fair = wordValues - wordValues % limit
    let word = this.word()
    while (word >= fair) word = this.word()
    return word % limit
  }

  /** A copy in a uniformly random order (Fisher–Yates). */
  shuffled<A>(items: ReadonlyArray<A>): Array<A> {
    const shuffled = [...items]
    for (let last = shuffled.length - 1; last > 0; last--) {
      const other = this.below(last + 1)
      ;[shuffled[last], shuffled[other]] = [shuffled[other]!, shuffled[last]!]
    }
    return shuffled
  }

  private word(): number {
    const at = this.drawn % blockWords
    if (this.block === null || at === 0) {
      this.block = new DataView(blockOf(this.key, 0, (this.drawn - at) / blockWords).buffer)
    }
    this.drawn++
    return this.block.getUint32(at * 4, true)
  }
}

/**
 * Returns a uniform integer with 0 ≤ n < `below`, and the next state.
 * @throws RangeError unless `below` is an integer from 1 to 2^32.
 */
export const nextInt = (random: SecretRandom, below: number): readonly [value: number, next: SecretRandom] => {
  if (!Number.isInteger(below) || below < 1 || below > wordValues) {
    throw new RangeError(`SecretRandom.nextInt: below must be an integer from 1 to 2^32, got ${below}`)
  }
  const draws = new Draws(random)
  return [draws.below(below), draws.next]
}

/** Returns a copy of the items in a uniformly random order (Fisher–Yates), and the next state. */
export const shuffle = <A>(
  random: SecretRandom,
  items: ReadonlyArray<A>
): readonly [shuffled: Array<A>, next: SecretRandom] => {
  const draws = new Draws(random)
  return [draws.shuffled(items), draws.next]
}
