/** The page's HTTP routes. */
import * as HttpRouter from "@effect/platform/HttpRouter"
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Cause, Effect, JSONSchema, Option, type ParseResult, Schema } from "effect"
import type { Door } from "../../../core/client/session/NodeLink.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { RoomId } from "../../../protocol/Ids.ts"
import { Measure } from "../../../protocol/Moderation.ts"
import { Claim, Hold, PageSession, sessionBytesMax } from "../../../protocol/Moving.ts"
import { withRoom } from "../../../protocol/RoomLink.ts"
import type { Client } from "../../../services/clients/GameClient.ts"
import type { SessionsService } from "../../../services/clients/Sessions.ts"
import type { ElectionService } from "../../../services/Election.ts"
import type { PageArchiveService } from "../../../services/http/PageArchive.ts"
import type { PageSocket } from "../../../services/http/PageServer.ts"
import { hasKey, isSecret, keyHeader, urlOf } from "../../network/sockets/RequestChecks.ts"
import * as AppFiles from "../assets/AppFiles.ts"
import * as OtherBuilds from "../assets/OtherBuilds.ts"
import * as PageFiles from "../assets/PageFiles.ts"
import * as RulesFiles from "../assets/RulesFiles.ts"
import * as Embedding from "../Embedding.ts"
import * as PageAccess from "./PageAccess.ts"
import { wrongKey } from "./PageAccess.ts"
import { decidedHere, fresh } from "./PageOperations.ts"

/** More than any room's name, and little enough for a QR code. */
const roomLengthMax = 64

const noStore = { "cache-control": "no-store" }

/** Decodes the JSON request body, or returns null if it is invalid or too large. */
const bodyOf = <A, I>(schema: Schema.Schema<A, I>) =>
  HttpServerRequest.schemaBodyJson(schema).pipe(
    HttpServerRequest.withMaxBodySize(Option.some(sessionBytesMax)),
    Effect.orElseSucceed(() => null)
  )

/** The HTTP endpoints that let a page move here from another node. See `protocol/Moving`. */
const moveHandlers = ({ collect, keep, key }: PageSocket, { holdSeat }: Pick<Client, "holdSeat">) => ({
  /** Any origin may call this and read the response, because the body must contain the key. */
  move: Effect.gen(function*() {
    const session = yield* bodyOf(PageSession)
    if (session === null || !isSecret(session.key, key)) return wrongKey
    const { seat } = session
    if (holdSeat !== undefined && seat?.token != null) yield* holdSeat(seat.room, seat.token)
    const headers = { ...noStore, "access-control-allow-origin": "*" }
    return HttpServerResponse.unsafeJson({ ticket: yield* keep(session) }, { headers })
  }),
  arrive: Effect.gen(function*() {
    const request = yield* bodyOf(Claim)
    const session = request === null ? null : yield* collect(request.ticket, request.claimant)
    return session === null
      ? HttpServerResponse.text("This ticket has been used or has expired.\n", { status: 404, headers: noStore })
      : HttpServerResponse.unsafeJson(session, { headers: noStore })
  }),
  hold: Effect.gen(function*() {
    const seat = yield* bodyOf(Hold)
    if (seat === null) return HttpServerResponse.text("Send the room and the seat's token.\n", { status: 400 })
    if (holdSeat !== undefined) yield* holdSeat(seat.room, seat.token)
    return HttpServerResponse.empty({ status: 204 })
  })
})

/** Resources load only from the page's own origin, and inline scripts and styles are forbidden. */
const contentSecurityPolicy = (host: string, ancestors: string): string =>
  [
    "default-src 'none'",
    // Games may compile WebAssembly. This does not allow `eval`.
    "script-src 'self' 'wasm-unsafe-eval'",
    "style-src 'self'",
    "img-src 'self' data: blob:",
    "media-src 'self' data: blob:",
    "font-src 'self'",
    // WebSocket URLs are listed because 'self' does not cover them in older browsers. http: and ws: let the page continue
    // with another node.
    `connect-src 'self' ws://${host} wss://${host} http: ws:`,
    "worker-src 'self' blob:",
    "manifest-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    ancestors
  ].join("; ")

/** An app may load what it likes, and can declare a policy of its own in its HTML. */
const secured =
  (host: string, isApp: boolean, ancestors: string) => (response: HttpServerResponse.HttpServerResponse) =>
    HttpServerResponse.setHeaders(response, {
      "content-security-policy": isApp ? ancestors : contentSecurityPolicy(host, ancestors),
      "x-content-type-options": "nosniff",
      "referrer-policy": "no-referrer",
      "cross-origin-resource-policy": response.headers["cross-origin-resource-policy"] ?? "same-origin",
      ...(!isApp && { "permissions-policy": "camera=(), microphone=(), geolocation=()" })
    })

/** Reports why a WebSocket would be refused (see `NodeLink.Door`), because browsers hide the reason from the page. */
const socketProbe = (socket: PageSocket, isFull: SessionsService["isFull"]) =>
  Effect.map(HttpServerRequest.HttpServerRequest, (request) => {
    const visitor = socket.visitor(Option.getOrElse(request.remoteAddress, () => ""), request.headers)
    const said: Door = !PageAccess.mayPlay(socket, request) ? "key" : isFull(visitor) ? "full" : "open"
    return HttpServerResponse.unsafeJson({ door: said }, fresh)
  })

/**
 * Like `socketProbe`, for pages of any origin. The key is the request's body. A page that may not connect learns nothing about
 * its key.
 */
const admission = (socket: PageSocket, whyFull: SessionsService["whyFull"]) =>
  Effect.gen(function*() {
    const { headers, remoteAddress, text } = yield* HttpServerRequest.HttpServerRequest
    const key = yield* text.pipe(HttpServerRequest.withMaxBodySize(Option.some(256)), Effect.orElseSucceed(() => ""))
    const refusal = socket.allowsOrigin?.(headers["origin"]) === false
      ? "origin"
      : !hasKey({ [keyHeader]: key }, ...PageAccess.keysOf(socket))
      ? "key"
      : null
    const cause = refusal === null ? whyFull(socket.visitor(Option.getOrElse(remoteAddress, () => ""), headers)) : null
    const answer = cause === null ? { admission: refusal ?? "open" } : { admission: "full", cause }
    const options = { headers: { ...fresh.headers, "access-control-allow-origin": "*" } }
    return HttpServerResponse.unsafeJson(answer, options)
  })

/** The shared page's URL as a QR code. The URL contains the key, so the request must carry the key too. */
const qrCode = (socket: PageSocket) =>
  Effect.gen(function*() {
    const request = yield* HttpServerRequest.HttpServerRequest
    const [address] = socket.sharedPages
    if (address === undefined) return HttpServerResponse.text("This page is not shared.\n", { status: 404 })
    if (!PageAccess.mayPlay(socket, request)) return PageAccess.wrongKey
    const qr = yield* Effect.promise(() => import("qrcode").catch(() => null))
    if (qr === null) {
      return HttpServerResponse.text("QR codes need an optional package: npm install qrcode\n", { status: 501 })
    }
    const link = withRoom(address, urlOf(request).searchParams.get("room")?.slice(0, roomLengthMax) ?? null)
    const svg = yield* Effect.promise(() =>
      qr.default.toString(link, { type: "svg", margin: 2, errorCorrectionLevel: "M" })
    )
    return HttpServerResponse.text(svg, { ...fresh, contentType: "image/svg+xml" })
  })

/**
 * Describes the game: whether it has a scene, where its rules are served, and the JSON schema of its input (null if it
 * has none), from which the page builds controls for a game without a scene. Also sets the cookie for loading the scene
 * and the rules.
 */
const aboutGame = (socket: PageSocket, game: AnyGame, { offer }: RulesFiles.RulesFiles) => {
  const input = Option.getOrNull(Option.liftThrowable(() => JSONSchema.make(game.Input))())
  const headers = { ...fresh.headers, "set-cookie": PageAccess.sceneCookie(socket) }
  const about = { scene: socket.scene !== null, input }
  return Effect.map(offer, (rules) => HttpServerResponse.unsafeJson({ ...about, ...(rules && { rules }) }, { headers }))
}

/** Resumes the cluster without its missing members. */
const recovery = (recover: ElectionService["recover"]) =>
  Effect.filterOrFail(
    recover,
    (isUnderWay) => isUnderWay,
    () => ({ detail: "The cluster is not waiting for any node." })
  )

const preflight = Effect.succeed(HttpServerResponse.empty({ status: 204 }))

const Moderating = Schema.Struct({ room: RoomId, measure: Measure })

/** Applies a moderator's action to a room or its players. */
const moderation = (moderate: Client["moderate"]) =>
  HttpServerRequest.schemaBodyJson(Moderating).pipe(
    Effect.mapError(() => ({ detail: "Unknown moderation action." })),
    Effect.flatMap(({ measure, room }) => moderate(room, measure))
  )

/** All routes as one HTTP app that never fails. */
export const make = (
  socket: PageSocket,
  { recover }: Pick<ElectionService, "recover">,
  { isFull, whyFull }: Pick<SessionsService, "isFull" | "whyFull">,
  client: Pick<Client, "holdSeat" | "moderate">,
  game: AnyGame,
  others: HttpRouter.HttpRouter<ParseResult.ParseError>,
  archive: PageArchiveService | null
) => {
  const files = PageFiles.make(socket.webRoot, socket.scene)
  const app = socket.app === undefined ? null : AppFiles.make(socket.app)
  // An app bundles the rules itself.
  const rules = RulesFiles.make(socket.webRoot, app === null ? game : null)
  const fromOtherBuilds = OtherBuilds.make(archive)
  const { arrive, hold, move } = moveHandlers(socket, client)
  const ancestors = Embedding.directiveOf(socket.allowEmbed ?? [])
  const decided = decidedHere(socket)
  const { toLoad, toLook } = PageAccess.make(socket)

  /** Serves the part of the path after the prefix `from` with `file`. */
  const below = (from: string, file: PageFiles.PageFiles["client"]) =>
    Effect.flatMap(HttpServerRequest.HttpServerRequest, (request) => {
      const path = PageFiles.decodedPath(urlOf(request).pathname.slice(from.length))
      return path === null ? Effect.succeed(PageFiles.notFound) : file(path, request.headers)
    }).pipe(Effect.filterOrElse(({ status }) => status !== 404, () => fromOtherBuilds))
  const index = Effect.flatMap(
    HttpServerRequest.HttpServerRequest,
    (request) => files.client("index.html", request.headers)
  )
  const sceneOfApp = app !== null && socket.scene === null ? below("", app) : null

  return others.pipe(
    HttpRouter.get("/", app === null ? index : below("", app)),
    HttpRouter.get("/game", toLook(aboutGame(socket, game, rules))),
    HttpRouter.post("/move", move),
    HttpRouter.post("/arrive", arrive),
    HttpRouter.post("/api/hold", toLook(hold)),
    HttpRouter.post("/api/share", decided(socket.share)),
    HttpRouter.get("/api/door", socketProbe(socket, isFull)),
    HttpRouter.post("/api/admission", admission(socket, whyFull)),
    HttpRouter.post("/api/recover", decided(recovery(recover))),
    HttpRouter.post("/api/moderate", decided(moderation(client.moderate))),
    HttpRouter.options("/*", preflight),
    HttpRouter.get("/qr.svg", qrCode(socket)),
    // An app may have files of these names.
    HttpRouter.get("/scene.js", sceneOfApp ?? toLoad(files.scene)),
    HttpRouter.get("/scene/*", sceneOfApp ?? toLoad(below("/scene/", files.besideScene))),
    HttpRouter.get("/rules/*", app === null ? toLoad(below("/rules/", rules.module)) : below("", app)),
    HttpRouter.get("/*", below("", app ?? files.client)),
    Effect.catchTag("RouteNotFound", () => Effect.succeed(PageFiles.notFound)),
    Effect.catchAllCause((cause) =>
      // The client has disconnected.
      Cause.isInterruptedOnly(cause)
        ? Effect.interrupt
        : Effect.as(
          Effect.logError("failed to serve an HTTP request", cause),
          HttpServerResponse.text("Internal error. See the node's log.\n", { status: 500 })
        )
    ),
    Effect.flatMap((response) =>
      Effect.map(
        HttpServerRequest.HttpServerRequest,
        (request) =>
          secured(request.headers.host ?? "", app !== null, ancestors)(PageAccess.withCors(socket, request, response))
      )
    )
  )
}
