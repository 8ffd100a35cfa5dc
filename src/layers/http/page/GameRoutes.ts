/** Serves the `routes` of a server file, with a standard `Request` and `Response`. */
import * as NodeHttpServerRequest from "@effect/platform-node/NodeHttpServerRequest"
import * as HttpRouter from "@effect/platform/HttpRouter"
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect, Either, identity, Option, Record, Runtime, type Scope } from "effect"
import type { IncomingMessage } from "node:http"
import { describe } from "../../../core/data/text/Thrown.ts"
import type { Source } from "../../../core/network/admission/Source.ts"
import { uploadBytesMax, UploadQuota } from "../../../core/network/admission/UploadQuota.ts"
import { isGuest } from "../../../core/room/SeatTokens.ts"
import { devOriginHeader, routesPath } from "../../../protocol/RoutesPath.ts"
import { Accounts } from "../../../services/clients/Accounts.ts"
import type { PageSocket } from "../../../services/http/PageServer.ts"
import { type Caller, parseRoute, type Route, type RouteContext, Routes } from "../../../services/http/Routes.ts"
import * as HookErrors from "../../hosting/backend/HookErrors.ts"
import * as Identification from "../../hosting/backend/Identification.ts"
import { DevHooks } from "../../hosting/DevHooks.ts"
import { urlOf } from "../../network/sockets/RequestChecks.ts"
import { decodedPath } from "../assets/PageFiles.ts"
import * as WebResponses from "./WebResponses.ts"

type Incoming = HttpServerRequest.HttpServerRequest
type Answer = HttpServerResponse.HttpServerResponse

const bodyBytesMax = 2 ** 20
const answerWithinMs = 30_000

const plain = (status: number, text: string): Answer =>
  HttpServerResponse.text(`${text}\n`, { status, headers: { "cache-control": "no-store" } })

const tokenOf = ({ headers }: Incoming): string | null =>
  /^Bearer (.+)$/i.exec(headers["authorization"] ?? "")?.[1] ?? null

const tooLarge = plain(413, "The body is larger than 1 MiB.")
const failed = plain(500, "The route has failed. See the server's log.")
const tryLater = (status: number, text: string): Answer =>
  HttpServerResponse.setHeader(plain(status, text), "retry-after", "1")
const busy: Readonly<Record<keyof typeof uploadBytesMax, Answer>> = {
  each: tryLater(429, `Your address is uploading more than ${uploadBytesMax.each / 2 ** 20} MiB at once.`),
  all: tryLater(503, `The server is receiving more than ${uploadBytesMax.all / 2 ** 20} MiB of uploads at once.`)
}

/** `account()` rejects with this if signing in would not help. Unless the route catches it, the caller gets its message. */
class NotAdmitted extends Error {
  constructor(message: string, readonly status: number) {
    super(message)
  }
}

/** The size that a body may turn out to have. */
const bodyBytesOf = ({ headers }: Incoming): number =>
  "transfer-encoding" in headers ? bodyBytesMax : Number(headers["content-length"] ?? 0)

/** Null if it is too large. The rest is then skipped, because closing the connection could lose the answer. */
const readBody = (request: IncomingMessage): Effect.Effect<Buffer<ArrayBuffer> | null> =>
  Effect.async((resume) => {
    const chunks: Array<Buffer> = []
    let bytes = 0
    request.on("data", (chunk: Buffer) => {
      bytes += chunk.length
      if (bytes <= bodyBytesMax) chunks.push(chunk)
      else resume(Effect.succeed(null))
    })
    request.once("end", () => resume(Effect.succeed(Buffer.concat(chunks.splice(0)))))
  })

const otherMethod = (method: string, methods: ReadonlyArray<string>): Answer => {
  const allow = methods.flatMap((one) => one === "GET" ? [one, "HEAD"] : one).join(", ")
  return HttpServerResponse.empty({
    status: method === "OPTIONS" ? 204 : 405,
    headers: {
      allow,
      "access-control-allow-methods": allow,
      "access-control-allow-headers": "authorization, content-type"
    }
  })
}

const make = Effect.fnUntraced(function*(socket: PageSocket) {
  const routes = Object.entries(yield* Routes).map(([name, handle]) => ({ ...parseRoute(name)!, handle }))
  const accounts = yield* Accounts
  const identify = accounts && (yield* Identification.make(accounts))
  const report = yield* HookErrors.reporter("failed", Effect.logError("route failed"))
  const runtime = yield* Effect.runtime()
  const isDev = (yield* DevHooks) !== null
  const uploads = new UploadQuota()

  const sourceOf = ({ headers, remoteAddress }: Incoming): Source =>
    socket.visitor(Option.getOrElse(remoteAddress, () => ""), headers)

  /** Only a dev node believes the header, which its dev server sets. */
  const baseOf = ({ headers }: Incoming): URL =>
    (isDev ? URL.parse(headers[devOriginHeader] ?? "") : null) ?? socket.publicUrl(headers)

  const callerOf = Effect.fnUntraced(function*(request: Incoming): Effect.fn.Return<Caller | null, Error> {
    const token = tokenOf(request)
    if (token === null || identify === null) return null
    const found = yield* Effect.catchAll(
      identify({ token, room: null }, sourceOf(request)),
      (error): Effect.Effect<null, Error> =>
        error._tag === "AuthError"
          ? error.reason === "refused" ? Effect.succeed(null) : Effect.fail(error)
          : Effect.fail(
            error.problem === undefined
              ? new NotAdmitted(error.detail, error.isLimit === true ? 429 : 503)
              : new Error(error.problem)
          )
    )
    if (typeof found === "string") return yield* Effect.fail(new Error(found))
    const nowMs = yield* Effect.clockWith((clock) => clock.currentTimeMillis)
    if (found === null || (found.expiresAtMs ?? Infinity) <= nowMs) return null
    return { id: found.account.id, name: found.name, data: found.account.data, isGuest: isGuest(found.account) }
  })

  const call = (
    request: Incoming,
    handle: Route,
    params: RouteContext["params"],
    body: Buffer<ArrayBuffer>
  ): Effect.Effect<Answer> => {
    const { headers, method } = request
    const target = NodeHttpServerRequest.toServerResponse(request)
    const aborting = new AbortController()
    const { signal } = aborting
    // Nobody reads the body of an answer to HEAD.
    target.once("close", () => (target.writableFinished && method !== "HEAD") || aborting.abort())
    const reported = (thrown: unknown): Effect.Effect<void> =>
      report("routes", describe(thrown), [tokenOf(request) ?? ""])
    const account = async (): Promise<Caller | null> =>
      Either.getOrThrowWith(await Runtime.runPromise(runtime, Effect.either(callerOf(request))), identity)
    const answered = async (): Promise<Answer> => {
      const { pathname, search } = urlOf(request)
      const url = new URL(`.${pathname}${search}`, baseOf(request))
      const given = new Request(url, { method, headers, signal, ...method !== "GET" && method !== "HEAD" && { body } })
      const response = await handle(given, { params, account, signal })
      if (!signal.aborted) {
        return WebResponses.toAnswer(response, target, (thrown) => Runtime.runSync(runtime, reported(thrown)))
      }
      WebResponses.discard(response)
      return failed
    }
    return Effect.tryPromise({ try: answered, catch: identity }).pipe(
      Effect.timeoutFail({ duration: answerWithinMs, onTimeout: () => "the route did not finish within 30 s" }),
      Effect.catchAll((thrown) => {
        aborting.abort()
        return thrown instanceof NotAdmitted
          ? Effect.succeed(tryLater(thrown.status, thrown.message))
          : Effect.as(reported(thrown), failed)
      })
    )
  }

  const answer = Effect.fnUntraced(function*(request: Incoming): Effect.fn.Return<Answer, never, Scope.Scope> {
    const pathname = urlOf(request).pathname.slice(routesPath.length)
    const matching = routes.filter(({ pattern }) => pattern.test({ pathname }))
    if (matching.length === 0) return plain(404, "The server file has no such route.")
    const route = matching.find(({ method }) => method === (request.method === "HEAD" ? "GET" : request.method))
    if (route === undefined) return otherMethod(request.method, matching.map(({ method }) => method))
    const params = Record.map(route.pattern.exec({ pathname })!.pathname.groups, (part = "") => decodedPath(part))
    if (Object.values(params).includes(null)) return plain(400, "The path is not encoded correctly.")
    if (bodyBytesOf(request) > bodyBytesMax) return tooLarge
    const release = uploads.take(sourceOf(request), bodyBytesOf(request))
    if (typeof release === "string") return busy[release]
    yield* Effect.addFinalizer(() => Effect.sync(release))
    const body = yield* readBody(NodeHttpServerRequest.toIncomingMessage(request))
    return body === null ? tooLarge : yield* call(request, route.handle, params as Record<string, string>, body)
  }, Effect.scoped)

  return Effect.flatMap(HttpServerRequest.HttpServerRequest, (request) => {
    const { origin } = request.headers
    const isAllowed = origin !== undefined && socket.allowsOrigin?.(origin) === true
    return Effect.map(answer(request), (response) =>
      HttpServerResponse.setHeaders(response, {
        "cache-control": "no-store",
        ...isAllowed && { "access-control-allow-origin": origin },
        ...response.headers,
        vary: [response.headers["vary"] ?? [], "origin"].flat().join(", ")
      }))
  })
})

/** A server without routes leaves the path to the app's files. */
export const routerOf = Effect.fnUntraced(function*(socket: PageSocket) {
  return Record.isEmptyRecord(yield* Routes)
    ? HttpRouter.empty
    : HttpRouter.all(HttpRouter.empty, `${routesPath}/*`, yield* make(socket))
})
