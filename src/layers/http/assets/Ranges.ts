/** Requests for a part of a file (RFC 9110, section 14). Browsers need them to seek in music and video. */
import type { Headers } from "@effect/platform/Headers"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import parseRange from "range-parser"

/** The offsets of the first and the last byte. */
export interface Range {
  readonly start: number
  readonly end: number
}

/** Null if the whole file must be sent. That includes requests for several parts, which could multiply a response. */
export const requested = (request: Headers, size: number, etag: string): Range | "unsatisfiable" | null => {
  const header = request["range"]
  if (header === undefined || !/^bytes=/i.test(header) || size === 0) return null
  if ((request["if-range"] ?? etag) !== etag) return null
  // The parser refuses a suffix that is longer than the file, which stands for all of it.
  const clamped = header.replace(/(?<=[=,] *-)\d+/g, (length) => String(Math.min(Number(length), size)))
  const ranges = parseRange(size, clamped, { combine: true })
  if (ranges === -1) return "unsatisfiable"
  return ranges === -2 || ranges.length > 1 ? null : ranges[0] ?? null
}

export const headersOf = ({ end, start }: Range, size: number): Readonly<Record<string, string>> => (
  { "content-range": `bytes ${start}-${end}/${size}` }
)

export const unsatisfiable = (size: number): HttpServerResponse.HttpServerResponse =>
  HttpServerResponse.empty({
    status: 416,
    headers: { "content-range": `bytes */${size}`, "cache-control": "no-store" }
  })
