/** Serves the `routes` of a server file, with a standard `Request` and `Response`. */
import * as HttpRouter from "@effect/platform/HttpRouter"
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect, Option, Record, Runtime } from "effect"
import { describe } from "../../../core/data/text/Thrown.ts"
import { isGuest } from "../../../core/room/SeatTokens.ts"
import { routesPath } from "../../../protocol/RoutesPath.ts"
import { Accounts } from "../../../services/clients/Accounts.ts"
import type { PageSocket } from "../../../services/http/PageServer.ts"
import { type Caller, parseRoute, Routes } from "../../../services/http/Routes.ts"
import * as HookErrors from "../../hosting/backend/HookErrors.ts"
import * as Identification from "../../hosting/backend/Identification.ts"
import { urlOf } from "../../network/sockets/RequestChecks.ts"
import { decodedPath } from "../assets/PageFiles.ts"

type Incoming = HttpServerRequest.HttpServerRequest

const bodyBytesMax = 2 ** 20
const answerWithinMs = 30_000

const plain = (status: number, text: string): HttpServerResponse.HttpServerResponse =>
  HttpServerResponse.text(`${text}\n`, { status, headers: { "cache-control": "no-store" } })

const tokenOf = ({ headers }: Incoming): string | null =>
  /^Bearer (.+)$/i.exec(headers["authorization"] ?? "")?.[1] ?? null

const make = Effect.fnUntraced(function*(socket: PageSocket) {
  const routes = Object.entries(yield* Routes).map(([name, handle]) => ({ ...parseRoute(name)!, handle }))
  const accounts = yield* Accounts
  const identify = accounts && (yield* Identification.make(accounts))
  const report = yield* HookErrors.reporter("failed", Effect.logError("route failed"))
  const runtime = yield* Effect.runtime()

  const callerOf = Effect.fnUntraced(function*(request: Incoming): Effect.fn.Return<Caller | null, Error> {
    const token = tokenOf(request)
    if (token === null || identify === null) return null
    const source = socket.visitor(Option.getOrElse(request.remoteAddress, () => ""), request.headers)
    const found = yield* Effect.catchIf(
      identify({ token, room: null }, source),
      (error) => error._tag === "Obstacle" ? error.problem === undefined : error.reason === "refused",
      () => Effect.succeed(null)
    )
    if (typeof found === "string") return yield* Effect.fail(new Error(found))
    const nowMs = yield* Effect.clockWith((clock) => clock.currentTimeMillis)
    if (found === null || (found.expiresAtMs ?? Infinity) <= nowMs) return null
    return { id: found.account.id, name: found.name, data: found.account.data, isGuest: isGuest(found.account) }
  })

  const answer = Effect.fnUntraced(function*(request: Incoming) {
    const { pathname: whole, search } = urlOf(request)
    const pathname = whole.slice(routesPath.length)
    const matching = routes.filter(({ pattern }) => pattern.test({ pathname }))
    if (matching.length === 0) return plain(404, "The server file has no such route.")
    const { headers, method } = request
    const route = matching.find((one) => one.method === method)
    if (route === undefined) {
      const allow = matching.map((one) => one.method).join(", ")
      return HttpServerResponse.empty({
        status: method === "OPTIONS" ? 204 : 405,
        headers: {
          allow,
          "access-control-allow-methods": allow,
          "access-control-allow-headers": "authorization, content-type"
        }
      })
    }
    const params = Record.map(route.pattern.exec({ pathname })!.pathname.groups, (part = "") => decodedPath(part))
    if (Object.values(params).includes(null)) return plain(400, "The path is not encoded correctly.")
    const tooLarge = plain(413, "The body is incomplete, or larger than 1 MiB.")
    if (Number(headers["content-length"]) > bodyBytesMax) return tooLarge
    const body = yield* Effect.option(HttpServerRequest.withMaxBodySize(request.arrayBuffer, Option.some(bodyBytesMax)))
    if (Option.isNone(body)) return tooLarge
    const url = new URL(whole + search, headers["host"] === undefined ? socket.page : `http://${headers["host"]}`)
    const account = (): Promise<Caller | null> => Runtime.runPromise(runtime, callerOf(request))
    return yield* Effect.tryPromise({
      try: async (signal) => {
        const given = new Request(url, { method, headers, signal, ...method !== "GET" && { body: body.value } })
        const response = await route.handle(given, { params: params as Record<string, string>, account, signal })
        if (response instanceof Response) return HttpServerResponse.fromWeb(response)
        throw new TypeError("A route must return a Response.")
      },
      catch: (thrown) => describe(thrown)
    }).pipe(
      Effect.timeoutFail({ duration: answerWithinMs, onTimeout: () => "the route did not finish within 30 s" }),
      Effect.catchAll((detail) =>
        Effect.as(
          report("routes", detail, [tokenOf(request) ?? ""]),
          plain(500, "The route has failed. See the server's log.")
        )
      )
    )
  })

  return Effect.flatMap(HttpServerRequest.HttpServerRequest, (request) => {
    const { origin } = request.headers
    const isAllowed = origin !== undefined && socket.allowsOrigin?.(origin) === true
    const shared = { ...isAllowed && { "access-control-allow-origin": origin } }
    return Effect.map(
      answer(request),
      (response) =>
        HttpServerResponse.setHeaders(response, { "cache-control": "no-store", ...shared, ...response.headers })
    )
  })
})

/** A server without routes leaves the path to the app's files. */
export const routerOf = Effect.fnUntraced(function*(socket: PageSocket) {
  return Record.isEmptyRecord(yield* Routes)
    ? HttpRouter.empty
    : HttpRouter.all(HttpRouter.empty, `${routesPath}/*`, yield* make(socket))
})
