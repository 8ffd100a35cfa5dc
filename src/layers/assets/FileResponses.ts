/**
 * Answers a request for a file: with the part that the client asks for, in the best encoding that it accepts, or with 304
 * if its copy is current.
 */
import type { Headers } from "@effect/platform/Headers"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { createHash } from "node:crypto"
import * as Compression from "./Compression.ts"
import * as FileContents from "./FileContents.ts"
import * as MediaTypes from "./MediaTypes.ts"
import * as PrivateFiles from "./PrivateFiles.ts"
import type { File } from "./PublicFiles.ts"
import * as Ranges from "./Ranges.ts"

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
const etagOf = (digest: string, { insertion }: FileContents.Contents, encoding: Compression.Encoding | null): string =>
  `"${createHash("sha256").update(JSON.stringify([digest, insertion, encoding])).digest("base64url").slice(0, 22)}"`

/** `If-None-Match` is a list, in which a proxy may have marked the tag as weak. */
export const isCurrent = (request: Headers, etag: string): boolean =>
  (request["if-none-match"] ?? "").split(",").some((tag) => ["*", etag, `W/${etag}`].includes(tag.trim()))

export const make = (): Respond => {
  const compressed = Compression.compressor()
  const summaryOf = summariser()
  return async (file, request, { contentType, isImmutable, mayCompress }) => {
    const summary = await summaryOf(file)
    if (summary === null) return null
    const hasRanges = file.insertion === undefined
    const range = hasRanges ? Ranges.requested(request, file.size, etagOf(summary.digest, file, null)) : null
    const isCompressible = mayCompress && summary.isCompressible && range === null
    const encoding = isCompressible ? Compression.negotiate(request["accept-encoding"]) : null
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
