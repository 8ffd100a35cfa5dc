/** Compresses served files. The work runs in Node's thread pool, a chunk at a time, so it never holds up a tick. */
import Negotiator from "negotiator"
import { existsSync } from "node:fs"
import type { Transform } from "node:stream"
import { buffer } from "node:stream/consumers"
import { pipeline } from "node:stream/promises"
import { constants, createBrotliCompress, createGzip } from "node:zlib"
import { type Contents, stream } from "./FileContents.ts"

export type Encoding = "br" | "gzip"

const encoders: Readonly<Record<Encoding, () => Transform>> = {
  // The first visitor waits for the result, and Brotli's default quality takes seconds for a bundle.
  br: () => createBrotliCompress({ params: { [constants.BROTLI_PARAM_QUALITY]: 6 } }),
  gzip: () => createGzip()
}

const preferred: ReadonlyArray<string> = ["br", "gzip", "identity"]

/** The encoding that an `Accept-Encoding` header ranks highest, with Brotli winning a tie. Null for no compression. */
export const negotiate = (header: string | undefined): Encoding | null => {
  // The library's published types lack the options.
  const negotiator: { encoding(available: ReadonlyArray<string>, options: object): string | undefined } =
    new Negotiator({ headers: { "accept-encoding": header } })
  const best = negotiator.encoding(preferred, { preferred })
  return best === "br" || best === "gzip" ? best : null
}

/** The total size of the files whose compressed copies one server keeps. Further files are sent as they are. */
const compressedBytesMax = 48 * 2 ** 20

interface Copies extends Partial<Record<Encoding, Promise<Uint8Array | null>>> {
  readonly file: Contents
}

/** Compresses each version of a file once per encoding. The result is null if the file must be sent as it is. */
export const compressor = (): (file: Contents, encoding: Encoding) => Promise<Uint8Array | null> => {
  const cache = new Map<string, Copies>()
  const fits = ({ size }: Contents): boolean =>
    Array.from(cache.values()).reduce((sum, { file }) => sum + file.size, size) <= compressedBytesMax
  const forgetDeleted = (): void => {
    for (const [key, { file }] of cache) if (!existsSync(file.path)) cache.delete(key)
  }
  return async (file, encoding) => {
    const key = JSON.stringify([file.path, file.insertion?.text])
    if (cache.get(key)?.file.version !== file.version) {
      cache.delete(key)
      if (file.size > compressedBytesMax) return null
      if (!fits(file)) forgetDeleted()
      if (!fits(file)) return null
      cache.set(key, { file })
    }
    return cache.get(key)![encoding] ??= pipeline(stream(file), encoders[encoding](), buffer).catch(() => null)
  }
}
