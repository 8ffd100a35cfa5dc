/** Remembers the bits of each change, so that it is encoded once for all the private views that show it. */
import type { BitWriter, Reuse, Writer } from "./Bits.ts"

interface Change {
  readonly writer: unknown
  readonly base: unknown
  readonly start: number
  /** The number of bits, or −1 if the value equals the base. */
  readonly width: number
  /** The same value with another schema or base. */
  readonly other: Change | undefined
}

const wordBits = 24
/** Clients on lossy transports hold different bases, but seldom more than this many. */
const othersMax = 8

export class Memo implements Reuse {
  private readonly changes = new Map<unknown, Change>()
  private readonly words: Array<number> = []

  /** Like `writer.write`, whose bits must not depend on what precedes them. */
  write<A>(writer: Writer<A>, out: BitWriter, value: A, base: A): boolean {
    const { changes, words } = this
    const first = changes.get(value)
    for (let known = first, tries = othersMax; known !== undefined && tries > 0; known = known.other, tries--) {
      if (known.base !== base || known.writer !== writer) continue
      for (let left = known.width, word = known.start; left > 0; left -= wordBits) {
        out.bits(words[word++]!, Math.min(left, wordBits))
      }
      return known.width >= 0
    }
    const { at } = out
    const width = writer.write(out, value, base) ? out.at - at : -1
    changes.set(value, { writer, base, start: words.length, width, other: first })
    for (let done = 0; done < width; done += wordBits) words.push(out.wordAt(at + done))
    return width >= 0
  }
}
