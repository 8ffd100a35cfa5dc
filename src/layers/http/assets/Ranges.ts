/** Requests for a part of a file (RFC 9110, section 14). Browsers need them to seek in music and video. */
import type { Headers } from "@effect/platform/Headers"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { combineRanges, parse } from "range-parser"

/** The offsets of the first and the last byte. */
export interface Range {
  readonly start: number
  readonly end: number
}

/** A bit of the parser's `code`. */
const malformed = 1

/** Null if the whole file must be sent. That includes requests for several parts, which could multiply a response. */
export const requested = (request: Headers, size: number, etag: string): Range | "unsatisfiable" | null => {
  const header = request["range"]
  if (header === undefined || !/^bytes=/i.test(header) || size === 0) return null
  if ((request["if-range"] ?? etag) !== etag) return null
  const { code, ranges } = parse(size, header)
  if ((code & malformed) !== 0) return null
  const [first, ...others] = combineRanges(ranges)
  return first === undefined ? "unsatisfiable" : others.length > 0 ? null : { start: first.start, end: first.end }
}

export const headersOf = ({ end, start }: Range, size: number): Readonly<Record<string, string>> => (
  { "content-range": `bytes ${start}-${end}/${size}` }
)

export const unsatisfiable = (size: number): HttpServerResponse.HttpServerResponse =>
  HttpServerResponse.empty({
    status: 416,
    headers: { "content-range": `bytes */${size}`, "cache-control": "no-store" }
  })
