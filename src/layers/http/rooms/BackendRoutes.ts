/**
 * Serves the endpoints of `BackendApi` to callers with the backend token. `Rooms` validates the requests, so that bad input
 * gets the same error over HTTP as in a hook.
 */
import * as HttpRouter from "@effect/platform/HttpRouter"
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect, Option, Predicate } from "effect"
import { Readable } from "node:stream"
import { checkJson, fromJson, toJson } from "../../../protocol/PlainData.ts"
import {
  argumentsOf,
  type CallName,
  invoke,
  type Request,
  returnsFile
} from "../../../services/backend/CallArguments.ts"
import type { RoomsService } from "../../../services/clients/Rooms.ts"
import type { PageSocket } from "../../../services/http/PageServer.ts"
import { hasBearerToken, urlOf } from "../../network/sockets/RequestChecks.ts"
import { responseOf } from "./HttpStatuses.ts"
import type { Call } from "./Queries.ts"
import { invalid } from "./Requests.ts"

type Incoming = HttpServerRequest.HttpServerRequest
type Answer = HttpServerResponse.HttpServerResponse

/**
 * An answer that is already JSON, in pieces of UTF-8. A finished request stays in memory until a full garbage collection,
 * and large bodies would bring one on every few seconds. A stream lets go of each piece once it is sent.
 */
export class EncodedAnswer {
  readonly body: Readable = new Readable({ read: () => {} })
  readonly contentLength: number

  constructor(pieces: ReadonlyArray<Uint8Array>) {
    for (const piece of pieces) this.body.push(piece)
    this.body.push(null)
    this.contentLength = this.body.readableLength
  }
}

/** The calls that are not methods of `Rooms`, by method and path. */
export type OtherCalls = Readonly<Record<string, (request: Request) => Call<unknown>>>

/** The largest state can be several times as long in JSON as in MessagePack. */
const bodyBytesMax = 16 * 2 ** 20

const isOff = "The backend API is off. Start the server with GAME_BACKEND_TOKEN or --backend-token-file."
const needsToken = "The backend token is wrong or missing. Commands take it from GAME_BACKEND_TOKEN or "
  + "--backend-token-file. Over HTTP, send the header \"Authorization: Bearer TOKEN\". "
  + "The operator token and the page's keys do not work here."

const bodyOf = (request: Incoming): Call<Request> =>
  request.arrayBuffer.pipe(
    HttpServerRequest.withMaxBodySize(Option.some(bodyBytesMax)),
    Effect.mapError(() => invalid("body", "is incomplete, or larger than 16 MiB")),
    Effect.tryMap({
      try: (buffer) => {
        const bytes = new Uint8Array(buffer)
        checkJson(bytes)
        return bytes.length === 0 ? {} : fromJson(new TextDecoder("utf-8", { fatal: true }).decode(bytes))
      },
      catch: (error) => invalid("body", `is not valid JSON: ${(error as Error).message}`)
    }),
    Effect.filterOrFail(Predicate.isRecord, () => invalid("body", "Expected a JSON object"))
  )

const methodOf = (rooms: RoomsService, name: CallName): OtherCalls[string] => (body) =>
  Effect.map(
    invoke<Call<unknown>>(rooms, name, argumentsOf(name, body)),
    (result) => returnsFile(name) ? { file: result } : result
  )

/** Loading the definition pauses the rooms. Most nodes never need it, and neither does a backup. */
const definition = Effect.promise(() => import("./BackendApi.ts"))

const callOf = Effect.fnUntraced(
  function*(rooms: RoomsService, route: string): Effect.fn.Return<OtherCalls[string] | Answer> {
    const { calls, openApi } = yield* definition
    if (route === "GET /api/backend/openapi.json") return HttpServerResponse.unsafeJson(openApi())
    const name = Object.values(calls.endpoints).find(({ method, path }) => `${method} ${path}` === route)?.name
    if (name !== undefined && name !== "inspect") return methodOf(rooms, name)
    const names = Object.keys(calls.endpoints).join(", ")
    return responseOf(invalid("path", `Expected POST /api/backend/CALL, where CALL is one of ${names}`), 404)
  }
)

const answer = Effect.fnUntraced(function*(rooms: RoomsService, others: OtherCalls, request: Incoming) {
  const route = `${request.method} ${urlOf(request).pathname}`
  const call = others[route] ?? (yield* callOf(rooms, route))
  if (typeof call !== "function") return call
  if (Number(request.headers["content-length"]) > bodyBytesMax) {
    return responseOf(invalid("body", "is larger than 16 MiB"), 413)
  }
  const result = yield* call(yield* bodyOf(request))
  const options = { contentType: "application/json" }
  return result instanceof EncodedAnswer
    ? HttpServerResponse.raw(result.body, { ...options, contentLength: result.contentLength })
    : HttpServerResponse.text(toJson(result), options)
}, Effect.catchAll((error) => Effect.succeed(responseOf(error))))

/** Names the caller in the audit log. */
export const callerOf = (socket: PageSocket, { headers, remoteAddress }: Incoming): string =>
  socket.visitor(Option.getOrElse(remoteAddress, () => ""), headers).name

export const make = (
  socket: PageSocket,
  rooms: RoomsService | null,
  others: OtherCalls = {}
): HttpRouter.HttpRouter => {
  const guarded = (request: Incoming): Effect.Effect<Answer> => {
    if (socket.backendToken === undefined || rooms === null) {
      return responseOf({ reason: "unauthorized", detail: isOff }, 404)
    }
    if (!hasBearerToken(request.headers, socket.backendToken)) {
      return responseOf({ reason: "unauthorized", detail: needsToken })
    }
    return Effect.annotateLogs(answer(rooms, others, request), { by: "backend", address: callerOf(socket, request) })
  }
  const handler = HttpServerRequest.HttpServerRequest.pipe(
    Effect.flatMap(guarded),
    Effect.map(HttpServerResponse.setHeader("cache-control", "no-store"))
  )
  return HttpRouter.empty.pipe(HttpRouter.all("/api/backend/*", handler), HttpRouter.all("/api/dev/*", handler))
}
