/**
 * The inspector's local server (see `protocol/InspectorServer`). It adds the backend token to the page's calls, so it serves
 * only a user at this machine.
 */
import { existsSync } from "node:fs"
import { readFile } from "node:fs/promises"
import type { IncomingMessage, ServerResponse } from "node:http"
import { fileURLToPath } from "node:url"
import { describe } from "../../../core/data/text/Thrown.ts"
import type { LocalCalls } from "../../../protocol/InspectorServer.ts"
import { isLocalUser } from "../../network/sockets/RequestChecks.ts"
import { refuse } from "../LimitedServer.ts"
import { contentTypeOf } from "./MediaTypes.ts"
import * as PublicFiles from "./PublicFiles.ts"

/** A response whose body is JSON. */
export interface Answer {
  readonly status: number
  readonly body: string
}

export interface Backing {
  /** `path` is `api/backend/CALL` or `api/dev/NAME`. */
  readonly forward: (path: string, body: string) => Promise<Answer>
  readonly local: {
    readonly [Name in keyof LocalCalls]?: (request: Record<string, unknown>) => Promise<ReturnType<LocalCalls[Name]>>
  }
}

const bodyBytesMax = 16 * 2 ** 20
/** Erasing an account takes longest. */
const answerWithinMs = 300_000

const headers = {
  "cache-control": "no-store",
  "content-security-policy": "default-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; "
    + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  "cross-origin-resource-policy": "same-origin",
  "referrer-policy": "same-origin",
  "x-content-type-options": "nosniff"
}

/** Where the page is, relative to the bundled program, and to the compiled layers or the sources. */
const places = ["../inspector/", "../../../../dist/inspector/"]

export const failure = (status: number, reason: string, detail: string): Answer => (
  { status, body: JSON.stringify({ _tag: "RoomsError", reason, detail }) }
)

/** Makes a call at a node. It follows no redirect, so the token goes nowhere else. */
export const post = async (url: URL, token: string, body: string): Promise<Answer> => {
  try {
    const response = await fetch(url, {
      method: "POST",
      headers: { "authorization": `Bearer ${token}`, "content-type": "application/json" },
      body,
      redirect: "manual",
      signal: AbortSignal.timeout(answerWithinMs)
    })
    const answer = { status: response.status, body: await response.text() }
    if (response.headers.get("content-type")?.startsWith("application/json")) return answer
    const detail = `${url} has answered with HTTP status ${answer.status}, but not as the backend API.`
    return answer.status >= 429 ? failure(503, "unavailable", detail) : failure(409, "unsupported", detail)
  } catch (thrown) {
    return failure(503, "unavailable", `No answer from ${url.origin}: ${describe(thrown, 0)}`)
  }
}

/** Null if it is too large. It is still read to its end, or a browser would not show the refusal. */
const bodyOf = async (request: IncomingMessage): Promise<string | null> => {
  const chunks: Array<Buffer> = []
  let bytes = 0
  for await (const chunk of request) {
    bytes += chunk.length
    if (bytes <= bodyBytesMax) chunks.push(chunk)
  }
  return bytes > bodyBytesMax ? null : Buffer.concat(chunks).toString()
}

const call = async ({ forward, local }: Backing, path: string, request: IncomingMessage): Promise<Answer> => {
  const [, kind, name = ""] = /^api\/(backend|dev|local)\/(\w+)$/.exec(path) ?? []
  if (request.method !== "POST" || kind === undefined) return failure(404, "invalid", "There is no such call.")
  const body = await bodyOf(request)
  if (body === null) return failure(413, "invalid", "The request is larger than 16 MiB.")
  if (kind !== "local") return forward(path, body)
  if (!Object.hasOwn(local, name)) return failure(409, "unsupported", `This server has no call "${name}".`)
  return { status: 200, body: JSON.stringify(await local[name as keyof LocalCalls]!(Object(JSON.parse(body || "{}")))) }
}

const sendFile = async (path: string, response: ServerResponse): Promise<void> => {
  const directory = places.map((place) => fileURLToPath(new URL(place, import.meta.url))).find(existsSync)
  if (directory === undefined) {
    return refuse(response, 503, "The inspector is not built. Run \"npm run build\" in the hostless folder.")
  }
  const file = await PublicFiles.find(directory, path)
  if (file === null) return refuse(response, 404, "Not found.")
  const body = await readFile(file.path)
  response.writeHead(200, { ...headers, "content-type": contentTypeOf(path) }).end(body)
}

/** Answers a request for `path`, which is relative to the page. */
export const serve = (backing: Backing, path: string, request: IncomingMessage, response: ServerResponse): void => {
  if (!isLocalUser(request)) {
    return refuse(response, 403, "The inspector opens only on its own machine, at localhost and without a proxy.")
  }
  const send = ({ body, status }: Answer): void =>
    void response.writeHead(status, { ...headers, "content-type": "application/json" }).end(body)
  const sent = path.startsWith("api/")
    ? call(backing, path, request).then(send)
    : sendFile(path || "index.html", response)
  sent.catch((error: Error) => send(failure(422, "failed", error.message)))
}
