/** Reads files for HTTP responses, in memory that does not grow with their size or with a reader's slowness. */
import { createHash } from "node:crypto"
import { open } from "node:fs/promises"
import { Readable } from "node:stream"
import { buffer } from "node:stream/consumers"
import type { File } from "./PublicFiles.ts"
import type { Range } from "./Ranges.ts"

/** A file as it is sent. */
export interface Contents extends File {
  /** ASCII text to insert at a byte offset within the file's first chunk. */
  readonly insertion?: { readonly at: number; readonly text: string }
}

/** A response holds about two chunks at a time. */
const chunkBytes = 32 * 1024

async function* chunksOf({ insertion, path, size }: Contents, range?: Range): AsyncGenerator<Buffer> {
  const end = range === undefined ? size : range.end + 1
  const handle = await open(path)
  try {
    let at = range?.start ?? 0
    do {
      const chunk = Buffer.allocUnsafe(Math.min(chunkBytes, end - at))
      const { bytesRead } = await handle.read(chunk, 0, chunk.length, at)
      if (bytesRead < chunk.length) throw new Error(`${path} changed while it was being sent.`)
      yield at === 0 && insertion !== undefined
        ? Buffer.concat([chunk.subarray(0, insertion.at), Buffer.from(insertion.text), chunk.subarray(insertion.at)])
        : chunk
      at += chunk.length
    } while (at < end)
  } finally {
    // The response must end without delay, or the client's next request would look pipelined.
    handle.close().catch(() => {})
  }
}

/** Opens the file on the first read, so an unread stream needs no cleanup. A range cannot have an insertion. */
export const stream = (contents: Contents, range?: Range): Readable =>
  Readable.from(chunksOf(contents, range), { objectMode: false })

export const lengthOf = ({ insertion, size }: Contents): number => size + (insertion?.text.length ?? 0)

export const firstChunk = (file: File): Promise<Buffer> =>
  buffer(chunksOf({ ...file, size: Math.min(file.size, chunkBytes) }))

export const digestOf = async (file: File): Promise<string> => {
  const hash = createHash("sha256")
  for await (const chunk of chunksOf(file)) hash.update(chunk)
  return hash.digest("base64url")
}
