/** Reads a file that the user named, within a size limit. */
import { Effect } from "effect"
import { createReadStream } from "node:fs"
import { stat } from "node:fs/promises"
import { decodeText } from "../../core/data/text/TextFile.ts"

export interface Options {
  /** What the file should be, such as "a replay". */
  readonly kind: string
  /** In megabytes of 1,048,576 bytes. */
  readonly megabytesMax: number
  /** Appended to the message about a file that is too large. */
  readonly advice?: string
  /** Whether a file can start with these bytes. If not, only they are returned, and the rest is never read. */
  readonly canStartWith?: (start: Uint8Array) => boolean
}

const startBytes = 4_096

/** Null if the file is too large. Counts the bytes too, because a pipe has no size. */
const bytesOf = async (path: string, { canStartWith, megabytesMax }: Options): Promise<Uint8Array | null> => {
  const bytesMax = megabytesMax * 2 ** 20
  const { size } = await stat(path)
  const chunks: Array<Buffer> = []
  let length = 0
  for await (const chunk of createReadStream(path) as AsyncIterable<Buffer>) {
    chunks.push(chunk)
    const completesStart = length < startBytes && length + chunk.length >= startBytes
    length += chunk.length
    if (completesStart && canStartWith?.(Buffer.concat(chunks)) === false) break
    if (Math.max(size, length) > bytesMax) return null
  }
  return Buffer.concat(chunks)
}

/** Fails with a message for the user. */
export const read = (path: string, options: Options): Effect.Effect<Uint8Array, string> =>
  Effect.tryPromise({
    try: () => bytesOf(path, options),
    catch: (error) => `Cannot read ${path} (${(error as Error).message}).`
  }).pipe(Effect.filterOrFail(
    (bytes) => bytes !== null,
    () => `${path} is larger than ${options.megabytesMax} MB, the limit for ${options.kind}.${options.advice ?? ""}`
  ))

/** Like `read`, for a text file. */
export const readText = (path: string, options: Options): Effect.Effect<string, string> =>
  Effect.tryMap(read(path, options), {
    try: (bytes) => decodeText(bytes, path),
    catch: (error) => (error as Error).message
  })
