/** Splits a byte stream at line feeds. */
import { joined } from "./Bytes.ts"

const lineFeed = 0x0a

/** Returned in place of a line that exceeded the limit and was discarded. */
export const tooLong: unique symbol = Symbol("too long")

export class LineSplitter {
  private parts: Array<Uint8Array> = []
  private bytes = 0

  /** `bytesMax` limits the length of a line, excluding its ending, and so the bytes buffered between chunks. */
  constructor(private readonly bytesMax: number) {}

  /** Returns the lines that this chunk completes, in order, without their endings. */
  push(chunk: Uint8Array): ReadonlyArray<Uint8Array | typeof tooLong> {
    const lines: Array<Uint8Array | typeof tooLong> = []
    let from = 0
    for (let end = chunk.indexOf(lineFeed); end !== -1; end = chunk.indexOf(lineFeed, from)) {
      this.keep(chunk.subarray(from, end))
      lines.push(this.take())
      from = end + 1
    }
    if (from < chunk.length) this.keep(chunk.slice(from))
    return lines
  }

  /** Returns the bytes after the last line feed as a line, or null if there are none. */
  end(): Uint8Array | typeof tooLong | null {
    return this.bytes === 0 ? null : this.take()
  }

  private keep(part: Uint8Array): void {
    this.bytes += part.length
    if (this.bytes > this.bytesMax) this.parts = []
    else this.parts.push(part)
  }

  private take(): Uint8Array | typeof tooLong {
    const { bytes, parts } = this
    this.parts = []
    this.bytes = 0
    if (bytes > this.bytesMax) return tooLong
    return parts.length === 1 ? parts[0]! : joined(parts)
  }
}
