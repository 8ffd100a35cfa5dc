/** The web gateway: serves the browser client, status and metrics over HTTP, and one WebSocket per client. */
import * as NodeHttpServer from "@effect/platform-node/NodeHttpServer"
import * as HttpRouter from "@effect/platform/HttpRouter"
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Cause, Effect, Layer, Option, Stream } from "effect"
import type { IncomingMessage } from "node:http"
import type { Duplex } from "node:stream"
import { type WebSocket, WebSocketServer } from "ws"
import type { Source } from "../../../core/network/admission/Source.ts"
import { strangerBodyBytesMax } from "../../../protocol/Frame.ts"
import type { HostChanged } from "../../../protocol/Session.ts"
import { GameClient } from "../../../services/clients/GameClient.ts"
import { Rejections } from "../../../services/clients/Rejections.ts"
import { type SessionEnd, Sessions } from "../../../services/clients/Sessions.ts"
import { Election } from "../../../services/Election.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { JoinCommand } from "../../../services/http/JoinCommand.ts"
import { PageArchive } from "../../../services/http/PageArchive.ts"
import { PageServer, type PageSocket } from "../../../services/http/PageServer.ts"
import { WebGateway } from "../../../services/http/WebGateway.ts"
import { ClusterMembers } from "../../../services/network/ClusterMembers.ts"
import { background, runner } from "../../../services/node/Supervisor.ts"
import type { JsonNode, JsonPlayer } from "../../clients/json/JsonPlayer.ts"
import type { JsonSocket } from "../../clients/json/JsonWire.ts"
import { TimeSlices } from "../../clients/json/TimeSlices.ts"
import { atOnce } from "../../clients/sessions/ClientSession.ts"
import { PageStore } from "../../clients/sessions/PageStore.ts"
import * as Guarded from "../../network/sockets/Guarded.ts"
import { hasKey, isForwarded, refuseUpgrade, urlOf } from "../../network/sockets/RequestChecks.ts"
import * as Turns from "../../network/sockets/Turns.ts"
import * as DriverClock from "../../network/webrtc/DriverClock.ts"
import * as OwnBuild from "../assets/OwnBuild.ts"
import * as WebSocketWriter from "../WebSocketWriter.ts"
import * as GameRoutes from "./GameRoutes.ts"
import * as GuestCookie from "./GuestCookie.ts"
import * as PageAccess from "./PageAccess.ts"
import * as PageOperations from "./PageOperations.ts"
import { decidedHere, fresh } from "./PageOperations.ts"
import * as PageReplays from "./PageReplays.ts"
import * as PageRoutes from "./PageRoutes.ts"

/**
 * `GET /api/page`: how others can join, whether the page can resume after a restart, and the host change that it missed
 * while it was connecting here. Callers without the key learn only whether the page is shared.
 */
const infoRoutes = Effect.fnUntraced(function*(socket: PageSocket) {
  const { notices } = yield* GameClient
  const command = (yield* JoinCommand) ?? undefined
  const resumes = (yield* PageStore) !== null
  let lastChange: HostChanged | undefined
  yield* background(
    "the page's record of host changes",
    Stream.runForEach(notices, (notice) => Effect.sync(() => lastChange = "_tag" in notice ? notice : lastChange))
  )
  const info = Effect.map(HttpServerRequest.HttpServerRequest, (request) => {
    const { sharedPages: pages } = socket
    const details = PageAccess.mayPlay(socket, request) ? { pages, command, lastChange, resumes } : { pages: [] }
    return HttpServerResponse.unsafeJson({ shared: pages.length > 0, ...details }, fresh)
  })
  return HttpRouter.get(HttpRouter.empty, "/api/page", info)
})

const noModerator = "Runners and gateways have no moderator. To keep a machine out, give the others a new invitation."

/** The query's `member`. */
const queriedMember = Effect.map(
  HttpServerRequest.HttpServerRequest,
  (request) => urlOf(request).searchParams.get("member") ?? ""
)

/** The HTTP endpoints that list the members of a private cluster, lock it and remove members. */
const memberRoutes = Effect.fnUntraced(function*(socket: PageSocket) {
  const members = Effect.orElseFail(yield* Effect.serviceOption(ClusterMembers), () => ({ detail: noModerator }))
  const list = Effect.flatMap(members, ({ list }) => list)
  const decided = decidedHere(socket)
  return HttpRouter.empty.pipe(
    HttpRouter.get("/api/members", decided(Effect.map(list, (body) => HttpServerResponse.unsafeJson(body, fresh)))),
    HttpRouter.post("/api/members/lock", decided(Effect.flatMap(members, ({ lock }) => lock))),
    HttpRouter.post("/api/members/unlock", decided(Effect.flatMap(members, ({ unlock }) => unlock))),
    HttpRouter.post(
      "/api/members/remove",
      decided(Effect.flatMap(members, ({ remove }) => Effect.flatMap(queriedMember, remove)))
    )
  )
})

/** WebSocket close codes (RFC 6455, 7.4.1). */
const closeCodes = {
  over: 1000,
  leaving: 1001,
  silent: 1001,
  invalid: 1008,
  moving: 1012,
  slow: 1013,
  busy: 1013
} as const
const fullTexts = {
  clients: "too many clients on this node",
  address: "too many clients from your address",
  memory: "this node is short of memory"
} as const
const closesWithinMs = 2_000

const notBinary = JSON.stringify({
  type: "error",
  field: null,
  message: "This session is binary. For JSON in text frames, connect to /session?json=1."
})

/** Serves an open WebSocket in one of the two encodings. */
type Serve = (ws: WebSocket, visitor: Source, shared: Omit<JsonSocket, "end" | "ping" | "write">) => void

const make = Effect.gen(function*() {
  const socket = yield* PageServer
  const sessions = yield* Sessions
  const rejections = yield* Rejections

  const sockets = new WebSocketServer({
    noServer: true,
    maxPayload: strangerBodyBytesMax,
    perMessageDeflate: false,
    clientTracking: false
  })

  const client = yield* GameClient
  const game = yield* CurrentGame
  const clock = yield* DriverClock.make
  const run = yield* runner("JSON sessions")
  const failed = (thrown: unknown): void => void run(Effect.logError("a JSON session failed", Cause.die(thrown)))

  const accept = (request: IncomingMessage, duplex: Duplex, head: Buffer, serve: Serve): void => {
    const visitor = socket.visitor(request.socket.remoteAddress ?? "", request.headers)
    const cause = sessions.whyFull(visitor)
    if (cause !== null && !sessions.hasMargin(visitor)) return refuseUpgrade(duplex, "503 Refused", fullTexts[cause])
    sockets.handleUpgrade(request, duplex, head, (ws) => {
      Guarded.upgraded(duplex)
      Turns.promote(duplex)
      serve(ws, visitor, {
        isNearby: visitor.isHere && !socket.isProxied && !isForwarded(request.headers),
        isGuest: !hasKey(request.headers, socket.ownKey),
        isOpen: () => ws.readyState === 1,
        hasUnread: () => Turns.hasUnread(duplex),
        hasBacklog: Turns.hasBacklog,
        bufferedBytes: () => duplex.writableLength
      })
    })
  }

  const close = (ws: WebSocket, why: keyof typeof closeCodes): void => {
    if (!atOnce.has(why as SessionEnd)) ws.close(closeCodes[why], why)
    // A reset would discard the last messages if the client is still sending.
    if (why === "over" || why === "moving" || why === "busy") clock.after(closesWithinMs, () => ws.terminate())
    else ws.terminate()
  }

  const serveBinary = (duplex: Duplex): Serve => (ws, visitor, shared) => {
    const session = sessions.attach({
      ...shared,
      ...WebSocketWriter.make(ws, duplex),
      sendNewest: null,
      ask: () => ws.ping(),
      end: (why) => close(ws, why)
    }, visitor)
    ws.on("message", (data, isBinary) => {
      if (!isBinary && shared.isOpen()) ws.send(notBinary)
      session.receive(isBinary ? data as Buffer : null)
    })
    duplex.on("drain", session.drained)
    ws.on("pong", session.heard)
    // Oversized or malformed frames: `ws` closes the connection by itself.
    ws.on("error", session.broke)
    ws.on("close", session.gone)
  }

  const slices = new TimeSlices(clock)
  const serveJson = (Player: typeof JsonPlayer, node: JsonNode, version: string): Serve => (ws, visitor, shared) => {
    const end: JsonSocket["end"] = (why) => shared.isOpen() ? close(ws, why) : undefined
    const write: JsonSocket["write"] = (bytes, fin) => ws.send(bytes, { binary: false, fin })
    const ping: JsonSocket["ping"] = (number) => ws.ping(Uint8Array.of(number))
    const player = new Player(node, { ...shared, write, ping, end }, visitor, version)
    ws.on("message", (data, isBinary) => player.received(isBinary ? null : data as Buffer))
    ws.on("pong", (data) => player.ponged(data.length === 1 ? data[0]! : 0))
    ws.on("error", () => player.broke())
    ws.on("close", () => player.gone())
  }

  const upgrade = (request: IncomingMessage, duplex: Duplex, head: Buffer): void => {
    const version = request.url?.includes("?") ? urlOf(request).searchParams.get("json") : null
    if (version === null) return accept(request, duplex, head, serveBinary(duplex))
    // Most nodes never need it.
    import("../../clients/json/JsonPlayer.ts").then(({ JsonPlayer }) =>
      accept(request, duplex, head, serveJson(JsonPlayer, { sessions, game, clock, slices, failed }, version))
    ).catch((thrown: unknown) => {
      failed(thrown)
      duplex.destroy()
    })
  }

  yield* background(
    "the record of the cluster's pages",
    // A gateway's nodes are runners, which have no page.
    Stream.runForEach(
      client.cluster,
      ({ nodes, pages, servers }) =>
        Effect.sync(() => socket.meet({ nodes: servers === undefined ? nodes : [], pages }))
    )
  )

  const archive = yield* PageArchive
  const build = socket.app ?? socket.webRoot
  if (archive !== null && build !== null) yield* OwnBuild.publish(archive, build)

  const routes = PageRoutes.make(
    socket,
    Option.getOrElse(yield* Effect.serviceOption(Election), () => ({ recover: Effect.succeed(false) })),
    sessions,
    client,
    game,
    HttpRouter.concatAll(
      yield* infoRoutes(socket),
      yield* PageReplays.make(socket),
      yield* memberRoutes(socket),
      yield* GameRoutes.routerOf(socket),
      yield* GuestCookie.routerOf(socket),
      yield* PageOperations.make(socket)
    ),
    archive
  )
  const request = yield* NodeHttpServer.makeHandler(routes)
  yield* socket.attach({ request, upgrade })

  return WebGateway.of({
    page: socket.page,
    playersPage: new URL(`#key=${socket.key}`, socket.page).href,
    get sharedPages() {
      return socket.sharedPages
    },
    screens: sessions.count,
    rejected: rejections.count
  })
})

/** Provides `WebGateway` on the port of a `PageServer` (see `PageServerHttp`). */
export const layer = Layer.scoped(WebGateway, make)
