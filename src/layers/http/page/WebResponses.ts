/** Sends a standard `Response` on a connection of Node's, as it is produced. */
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import type { ServerResponse } from "node:http"
import { Readable } from "node:stream"
import type { ReadableStream as NodeWebStream } from "node:stream/web"
import * as Guarded from "../../network/sockets/Guarded.ts"

/** These describe one connection (RFC 9110, section 7.6.1). */
const hopByHop: ReadonlyArray<string> = ["connection", "keep-alive", "te", "trailer", "transfer-encoding", "upgrade"]
/** `fetch` decompresses a body, but keeps these headers. */
const ofEncodedBody: ReadonlyArray<string> = ["content-encoding", "content-length"]

const headersOf = ({ headers, type }: Response): Record<string, string> => {
  const isDecoded = type !== "default" &&
    /^(?:(?:(?:x-)?gzip|deflate|br|zstd)(?:, *|$))+$/i.test(headers.get("content-encoding") ?? "")
  const leftOut = new Set(["set-cookie", ...hopByHop, ...isDecoded ? ofEncodedBody : []])
  return Object.fromEntries([...headers].filter(([name]) => !leftOut.has(name)))
}

/** Frees whatever produces a body that nobody will read. */
export const discard = ({ body }: Response): void => void body?.cancel().catch(() => {})

/** A body of another length than it declares would be cut off, or be read as the start of the next response. */
const counted = (declared: string | undefined): TransformStream<Uint8Array, Uint8Array> => {
  const mismatch = (): Error => new Error(`The body does not have the ${declared} bytes of its Content-Length.`)
  let bytes = 0
  return new TransformStream({
    transform: (chunk, controller) => {
      bytes += Buffer.byteLength(chunk)
      if (declared !== undefined && bytes > Number(declared)) throw mismatch()
      controller.enqueue(chunk)
    },
    flush: () => {
      if (declared !== undefined && bytes !== Number(declared)) throw mismatch()
    }
  })
}

/**
 * If the body fails, `onFailure` is called and the connection is closed, so that the caller's read fails too.
 * @throws TypeError if the response cannot be sent.
 */
export const toAnswer = (
  response: Response,
  target: ServerResponse,
  onFailure: (thrown: unknown) => void
): HttpServerResponse.HttpServerResponse => {
  if (!(response instanceof Response) || response.type === "error") {
    throw new TypeError("A route must return a Response.")
  }
  const { body, status, statusText } = response
  if (response.bodyUsed || body?.locked === true) throw new TypeError("The Response's body has been read already.")
  const options = { status, ...statusText !== "" && { statusText }, headers: headersOf(response) }
  // Effect would join them into one line.
  target.setHeader("set-cookie", response.headers.getSetCookie())
  if (body === null || target.req.method === "HEAD") {
    discard(response)
    return HttpServerResponse.empty(options)
  }
  const stream = Readable.fromWeb(body.pipeThrough(counted(options.headers["content-length"])) as NodeWebStream)
  stream.once("error", (thrown) => target.destroyed || onFailure(thrown))
  Guarded.allowPauses(target)
  target.once("close", () => stream.destroy())
  // Node holds the headers back until the first chunk, which an event stream may not have for a long time.
  target.once("pipe", () => setImmediate(() => target.writableEnded || target.flushHeaders()))
  return HttpServerResponse.raw(stream, options)
}
