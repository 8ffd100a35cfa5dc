/** Reads files for HTTP responses, in memory that does not grow with their size or with a reader's slowness. */
import { existsSync } from "node:fs"
import { open } from "node:fs/promises"
import { Readable } from "node:stream"
import { buffer } from "node:stream/consumers"
import { pipeline } from "node:stream/promises"
import { constants, createGzip } from "node:zlib"
import type { File } from "./PublicFiles.ts"

/** A lower `memLevel` makes shorter blocks, whose codes fit each part of a bundle better. */
const smallest = { level: constants.Z_BEST_COMPRESSION, memLevel: 6 }

/** A response holds about two chunks at a time. */
const chunkBytes = 32 * 1024
/** The total size of the files whose compressed copies one server keeps. Further files are sent as they are. */
const compressedBytesMax = 48 * 2 ** 20

async function* chunksOf({ path, size }: File, editStart: (start: Buffer) => Buffer): AsyncGenerator<Buffer> {
  const handle = await open(path)
  try {
    let at = 0
    do {
      const chunk = Buffer.allocUnsafe(Math.min(chunkBytes, size - at))
      const { bytesRead } = await handle.read(chunk, 0, chunk.length, at)
      if (bytesRead < chunk.length) throw new Error(`${path} changed while it was being sent.`)
      yield at === 0 ? editStart(chunk) : chunk
      at += chunk.length
    } while (at < size)
  } finally {
    // The response must end without delay, or the client's next request would look pipelined.
    handle.close().catch(() => {})
  }
}

/** Opens the file on the first read, so an unread stream needs no cleanup. `editStart` replaces the first chunk. */
export const stream = (file: File, editStart: (start: Buffer) => Buffer = (start) => start): Readable =>
  Readable.from(chunksOf(file, editStart), { objectMode: false })

/** Compresses each version of a file once, for all responses. The result is null if the file must be sent as it is. */
export const compressor = (): (file: File) => Promise<Uint8Array | null> => {
  const copies = new Map<string, { readonly file: File; readonly packed: Promise<Uint8Array | null> }>()
  const fits = ({ size }: File): boolean =>
    Array.from(copies.values()).reduce((sum, { file }) => sum + file.size, size) <= compressedBytesMax
  return async (file) => {
    const known = copies.get(file.path)
    if (known?.file.version === file.version) return known.packed
    copies.delete(file.path)
    if (file.size > compressedBytesMax) return null
    if (!fits(file)) { for (const path of copies.keys()) if (!existsSync(path)) copies.delete(path) }
    if (!fits(file)) return null
    const packed = pipeline(stream(file), createGzip(smallest), buffer).catch(() => null)
    copies.set(file.path, { file, packed })
    return packed
  }
}
