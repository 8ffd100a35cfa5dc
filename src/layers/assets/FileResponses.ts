/** Answers a request for a file: in the best encoding that the client accepts, or with 304 if its copy is current. */
import type { Headers } from "@effect/platform/Headers"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { createHash } from "node:crypto"
import * as Compression from "./Compression.ts"
import * as FileContents from "./FileContents.ts"

interface Options {
  readonly contentType: string
  readonly isCompressible: boolean
  /** Otherwise browsers revalidate the file on every use. */
  readonly isImmutable: boolean
}

type Respond = (
  file: FileContents.Contents,
  request: Headers,
  options: Options
) => Promise<HttpServerResponse.HttpServerResponse>

/** Each encoding has its own tag, because its bytes differ. */
const etagOf = ({ insertion, version }: FileContents.Contents, encoding: Compression.Encoding | null): string =>
  `"${createHash("sha256").update(JSON.stringify([version, insertion, encoding])).digest("base64url").slice(0, 22)}"`

/** `If-None-Match` is a list, in which a proxy may have marked the tag as weak. */
const isCurrent = (request: Headers, etag: string): boolean =>
  (request["if-none-match"] ?? "").split(",").some((tag) => ["*", etag, `W/${etag}`].includes(tag.trim()))

export const make = (): Respond => {
  const compressed = Compression.compressor()
  return async (file, request, { contentType, isCompressible, isImmutable }) => {
    const encoding = isCompressible ? Compression.negotiate(request["accept-encoding"]) : null
    const body = encoding && await compressed(file, encoding)
    const headers = {
      "cache-control": isImmutable ? "public, max-age=31536000, immutable" : "no-cache",
      etag: etagOf(file, body && encoding),
      vary: "accept-encoding"
    }
    if (isCurrent(request, headers.etag)) return HttpServerResponse.empty({ status: 304, headers })
    return encoding === null || body === null
      ? HttpServerResponse.raw(FileContents.stream(file), {
        contentType,
        contentLength: FileContents.lengthOf(file),
        headers
      })
      : HttpServerResponse.uint8Array(body, { contentType, headers: { ...headers, "content-encoding": encoding } })
  }
}
