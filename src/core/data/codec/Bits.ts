/**
 * Reads and writes bit streams, least significant bit first, padded to a whole byte at the end of a message. A writer
 * reuses one growing buffer for all messages. A reader never reads past the end.
 */
import { bodyBytesMax } from "../../../protocol/Frame.ts"
import type { Encoding } from "../Encoding.ts"

/** The last four numeric deltas in a message, initially zeros. Moving objects tend to repeat a few step sizes. */
class Steps {
  private a = 0
  private b = 0
  private c = 0
  private d = 0
  /** Set within bits that other messages may reuse, and that therefore cannot refer to earlier steps. */
  isPaused = false

  at(index: number): number {
    return index < 2 ? (index === 0 ? this.a : this.b) : index === 2 ? this.c : this.d
  }

  /** Returns −1 if the size is not among them. */
  indexOf(size: number): number {
    return size === this.a ? 0 : size === this.b ? 1 : size === this.c ? 2 : size === this.d ? 3 : -1
  }

  add(size: number): void {
    if (this.isPaused) return
    this.d = this.c
    this.c = this.b
    this.b = this.a
    this.a = size
  }

  clear(): void {
    this.isPaused = false
    for (let step = 0; step < 4; step++) this.add(0)
  }
}

/** Writes a change, or repeats its bits from another message. */
export interface Reuse {
  write<A>(writer: Writer<A>, out: BitWriter, value: A, base: A): boolean
}

export interface Writer<A> {
  readonly write: (out: BitWriter, value: A, base: A) => boolean
}

/** A reusable bit writer. For each message, call `clear`, write the contents and call `taken`. */
export class BitWriter {
  private bytes = new Uint8Array(1024)
  /** The number of bits written. Setting it back discards the later bits. */
  at = 0
  /** The current depth in a recursive schema. */
  depth = 0
  readonly steps = new Steps()
  encoding: Encoding = "stored"
  /** Set if other messages of the encoding `edits` contain the same changes. */
  memo: Reuse | null = null

  clear(): void {
    this.at = 0
    this.depth = 0
    this.steps.clear()
  }

  /** Returns a copy of the message so far. */
  taken(): Uint8Array {
    const rest = this.at & 7
    if (rest > 0) this.bytes[this.at >>> 3]! &= (1 << rest) - 1
    return this.bytes.slice(0, (this.at + 7) >>> 3)
  }

  /** Writes the lowest `width` bits (0 to 32) of an integer. */
  bits(value: number, width: number): void {
    const used = this.at & 7
    let byte = this.at >>> 3
    this.at += width
    if (this.at > this.bytes.length * 8) this.grow()
    const { bytes } = this
    bytes[byte] = (bytes[byte]! & ((1 << used) - 1)) | (value << used)
    for (let done = 8 - used; done < width; done += 8) bytes[++byte] = value >>> done
  }

  /** Writes the lowest `width` bits (0 to 53) of a non-negative integer. */
  wide(value: number, width: number): void {
    if (width <= 32) return this.bits(value, width)
    this.bits(value % two32, 32)
    this.bits(Math.floor(value / two32), width - 32)
  }

  /** The 24 bits at an earlier position. Those beyond the end are arbitrary. */
  wordAt(at: number): number {
    const { bytes } = this
    const byte = at >>> 3
    return (bytes[byte]! | bytes[byte + 1]! << 8 | bytes[byte + 2]! << 16 | bytes[byte + 3]! << 24) >>> (at & 7) &
      0xffffff
  }

  /** Patches bits at an earlier position that were written as zeros. */
  set(at: number, bits: number): void {
    const { bytes } = this
    let byte = at >>> 3
    bytes[byte]! |= bits << (at & 7)
    for (let rest = bits >>> (8 - (at & 7)); rest > 0; rest >>>= 8) bytes[++byte]! |= rest
  }

  /** @throws RangeError if the message exceeds the maximum body size, which no reader accepts. */
  private grow(): void {
    if (this.at > bodyBytesMax * 8) throw new RangeError(`message exceeds ${bodyBytesMax} bytes`)
    const grown = new Uint8Array(Math.max(this.bytes.length * 2, (this.at + 7) >>> 3))
    grown.set(this.bytes)
    this.bytes = grown
  }
}

const two32 = 2 ** 32

/** The bytes are not a valid message for this schema and base. */
export class Unreadable {
  readonly _tag = "Unreadable"
  constructor(readonly reason: string) {}
}

/** Enough for any view that fits into a body. */
const copiedBytesMax = 16 * bodyBytesMax

/** Reads one message. Invalid data throws an `Unreadable`, which `readAll` turns into a return value. */
export class BitReader {
  /** The number of bits read. */
  at = 0
  /** The current depth in a recursive schema. */
  depth = 0
  readonly steps = new Steps()
  encoding: Encoding = "stored"
  private copiedBytes = 0

  constructor(private readonly bytes: Uint8Array) {}

  /** An edit of a few bits copies a whole collection, so the message's length does not limit the work. */
  copies(bytes: number): void {
    this.copiedBytes += bytes
    if (this.copiedBytes > copiedBytesMax) throw new Unreadable("the edited value is too large")
  }

  /** How many bits are left. */
  get left(): number {
    return this.bytes.length * 8 - this.at
  }

  /** Reads `width` bits (0 to 32) as an unsigned integer. */
  bits(width: number): number {
    if (width > this.left) throw new Unreadable("truncated message")
    const { at, bytes } = this
    this.at += width
    let byte = at >>> 3
    let value = bytes[byte]! >>> (at & 7)
    for (let done = 8 - (at & 7); done < width; done += 8) value |= bytes[++byte]! << done
    return width === 32 ? value >>> 0 : value & ((1 << width) - 1)
  }

  /** Reads `width` bits (0 to 53) as an unsigned integer. */
  wide(width: number): number {
    if (width <= 32) return this.bits(width)
    const low = this.bits(32)
    return this.bits(width - 32) * two32 + low
  }
}

/** Decodes a whole message with `read`. Returns `Unreadable` if it is invalid or has trailing data. Never throws. */
export const readAll = <A>(bytes: Uint8Array, read: (from: BitReader) => A): A | Unreadable => {
  try {
    const from = new BitReader(bytes)
    const value = read(from)
    return from.left < 8 && from.bits(from.left) === 0 ? value : new Unreadable("trailing data after the message")
  } catch (thrown) {
    return thrown instanceof Unreadable ? thrown : new Unreadable(String(thrown))
  }
}

/** `readAll` for a message in the given encoding. */
export const readAs = <A>(encoding: Encoding, bytes: Uint8Array, read: (from: BitReader) => A): A | Unreadable =>
  readAll(bytes, (from) => {
    from.encoding = encoding
    return read(from)
  })
