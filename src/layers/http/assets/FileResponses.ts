/**
 * Answers a request for a file: with the part that the client asks for, in the best encoding that it accepts, or with 304
 * if its copy is current.
 */
import type { Headers } from "@effect/platform/Headers"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import Negotiator from "negotiator"
import { createHash } from "node:crypto"
import { existsSync } from "node:fs"
import type { Transform } from "node:stream"
import { buffer } from "node:stream/consumers"
import { pipeline } from "node:stream/promises"
import { constants, createBrotliCompress, createGzip } from "node:zlib"
import * as FileContents from "./FileContents.ts"
import { type Contents, stream } from "./FileContents.ts"
import * as MediaTypes from "./MediaTypes.ts"
import * as PrivateFiles from "./PrivateFiles.ts"
import type { File } from "./PublicFiles.ts"
import * as Ranges from "./Ranges.ts"

type Encoding = "br" | "gzip"

const encoders: Readonly<Record<Encoding, () => Transform>> = {
  // The first visitor waits for the result, and Brotli's default quality takes seconds for a bundle.
  br: () => createBrotliCompress({ params: { [constants.BROTLI_PARAM_QUALITY]: 6 } }),
  gzip: () => createGzip()
}

const preferred: ReadonlyArray<string> = ["br", "gzip", "identity"]

/** The encoding that an `Accept-Encoding` header ranks highest, with Brotli winning a tie. Null for no compression. */
const negotiateEncoding = (header: string | undefined): Encoding | null => {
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

/**
 * Compresses each version of a file once per encoding. The result is null if the file must be sent as it is. The work runs
 * in Node's thread pool, a chunk at a time, so it never holds up a tick.
 */
const compressor = (): (file: Contents, encoding: Encoding) => Promise<Uint8Array | null> => {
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

interface Options {
  readonly contentType: string
  readonly mayCompress: boolean
  /** Otherwise browsers revalidate the file on every use. */
  readonly isImmutable: boolean
}

/** Resolves to null if the file is private. */
type Respond = (
  file: FileContents.Contents,
  request: Headers,
  options: Options
) => Promise<HttpServerResponse.HttpServerResponse | null>

/** What one version of a public file holds. */
interface Summary {
  readonly digest: string
  readonly isCompressible: boolean
}

const summariesMax = 50_000

const summarise = async ({ path, size, version }: File): Promise<Summary | null> => {
  const file = { path, size, version }
  const start = await FileContents.firstChunk(file)
  if (PrivateFiles.isSecret(path, start) || PrivateFiles.isSourceMap(path, start)) return null
  const isCompressible = MediaTypes.isCompressible(MediaTypes.contentTypeOf(path), start)
  return { digest: await FileContents.digestOf(file), isCompressible }
}

/** Reads each version of a file once, however many requests wait for it. A failure is not remembered. */
const summariser = (): (file: File) => Promise<Summary | null> => {
  const cache = new Map<string, { readonly version: string; readonly summary: Promise<Summary | null> }>()
  return (file) => {
    const known = cache.get(file.path)
    if (known?.version === file.version) return known.summary
    for (const oldest of cache.keys()) {
      if (cache.size < summariesMax) break
      cache.delete(oldest)
    }
    const summary = summarise(file).catch((error: unknown) => {
      cache.delete(file.path)
      throw error
    })
    cache.set(file.path, { version: file.version, summary })
    return summary
  }
}

/** All servers with the same contents have the same tag. Each encoding has its own, because its bytes differ. */
const etagOf = (digest: string, { insertion }: FileContents.Contents, encoding: Encoding | null): string =>
  `"${createHash("sha256").update(JSON.stringify([digest, insertion, encoding])).digest("base64url").slice(0, 22)}"`

/** `If-None-Match` is a list, in which a proxy may have marked the tag as weak. */
export const isCurrent = (request: Headers, etag: string): boolean =>
  (request["if-none-match"] ?? "").split(",").some((tag) => ["*", etag, `W/${etag}`].includes(tag.trim()))

export const make = (): Respond => {
  const compressed = compressor()
  const summaryOf = summariser()
  return async (file, request, { contentType, isImmutable, mayCompress }) => {
    const summary = await summaryOf(file)
    if (summary === null) return null
    const hasRanges = file.insertion === undefined
    const range = hasRanges ? Ranges.requested(request, file.size, etagOf(summary.digest, file, null)) : null
    const isCompressible = mayCompress && summary.isCompressible && range === null
    const encoding = isCompressible ? negotiateEncoding(request["accept-encoding"]) : null
    const body = encoding && await compressed(file, encoding)
    const headers = {
      "cache-control": isImmutable ? "public, max-age=31536000, immutable" : "no-cache",
      etag: etagOf(summary.digest, file, body && encoding),
      vary: "accept-encoding",
      "x-content-type-options": "nosniff"
    }
    if (isCurrent(request, headers.etag)) return HttpServerResponse.empty({ status: 304, headers })
    if (range === "unsatisfiable") return Ranges.unsatisfiable(file.size)
    if (encoding !== null && body !== null) {
      return HttpServerResponse.uint8Array(body, { contentType, headers: { ...headers, "content-encoding": encoding } })
    }
    return HttpServerResponse.raw(FileContents.stream(file, range ?? undefined), {
      status: range === null ? 200 : 206,
      contentType,
      contentLength: range === null ? FileContents.lengthOf(file) : range.end - range.start + 1,
      headers: {
        ...headers,
        ...hasRanges && { "accept-ranges": "bytes" },
        ...range !== null && Ranges.headersOf(range, file.size)
      }
    })
  }
}
