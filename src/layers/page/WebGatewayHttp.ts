/** The web gateway: serves the browser client, status and metrics over HTTP, and one WebSocket per client. */
import * as NodeHttpServer from "@effect/platform-node/NodeHttpServer"
import * as HttpRouter from "@effect/platform/HttpRouter"
import { Effect, Layer, Option } from "effect"
import type { IncomingMessage } from "node:http"
import type { Duplex } from "node:stream"
import { WebSocketServer } from "ws"
import { strangerBodyBytesMax } from "../../protocol/Frame.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { Election } from "../../services/Election.ts"
import { GameClient } from "../../services/GameClient.ts"
import { PageArchive } from "../../services/PageArchive.ts"
import { PageServer } from "../../services/PageServer.ts"
import { Rejections } from "../../services/Rejections.ts"
import { type ScreenEnd, Screens } from "../../services/Screens.ts"
import { WebGateway } from "../../services/WebGateway.ts"
import * as OwnBuild from "../assets/OwnBuild.ts"
import * as ServiceDefaults from "../clients/ServiceDefaults.ts"
import { isForwarded, refuseUpgrade } from "../http/RequestChecks.ts"
import * as WebSocketWriter from "../http/WebSocketWriter.ts"
import { atOnce } from "../screens/Screen.ts"
import * as Guarded from "../sockets/Guarded.ts"
import * as Turns from "../sockets/Turns.ts"
import * as PageInfo from "./PageInfo.ts"
import * as PageMembers from "./PageMembers.ts"
import * as PageOperations from "./PageOperations.ts"
import * as PageReplays from "./PageReplays.ts"
import * as PageRoutes from "./PageRoutes.ts"

/** WebSocket close codes (RFC 6455, 7.4.1). */
const closeCodes: { readonly [why in ScreenEnd]: number } = { leaving: 1001, invalid: 1008, slow: 1013, silent: 1001 }

const make = Effect.gen(function*() {
  const socket = yield* PageServer
  const screens = yield* Screens
  const rejections = yield* Rejections

  const sockets = new WebSocketServer({
    noServer: true,
    maxPayload: strangerBodyBytesMax,
    perMessageDeflate: false,
    clientTracking: false
  })

  const upgrade = (request: IncomingMessage, duplex: Duplex, head: Buffer): void => {
    const visitor = socket.visitor(request.socket.remoteAddress ?? "", request.headers)
    if (screens.isFull(visitor)) {
      return refuseUpgrade(
        duplex,
        "503 Refused",
        "too many clients on this node or from your address"
      )
    }
    sockets.handleUpgrade(request, duplex, head, (ws) => {
      Guarded.upgraded(duplex)
      Turns.promote(duplex)
      const { send, sendBoth } = WebSocketWriter.make(ws, duplex)
      const screen = screens.attach({
        isNearby: visitor.isHere && !socket.isProxied && !isForwarded(request.headers),
        isOpen: () => ws.readyState === 1,
        hasUnread: () => Turns.hasUnread(duplex),
        bufferedBytes: () => duplex.writableLength,
        send,
        sendBoth,
        sendNewest: null,
        ask: () => ws.ping(),
        end: (why) => {
          if (!atOnce.has(why)) ws.close(closeCodes[why], why)
          ws.terminate()
        }
      }, visitor)
      ws.on("message", (data, isBinary) => screen.receive(isBinary ? data as Buffer : null))
      duplex.on("drain", screen.drained)
      ws.on("pong", screen.heard)
      // Oversized or malformed frames: `ws` closes the connection by itself.
      ws.on("error", screen.broke)
      ws.on("close", screen.gone)
    })
  }

  const [archive, build] = [yield* PageArchive, socket.app ?? socket.webRoot]
  if (archive !== null && build !== null) yield* OwnBuild.publish(archive, build)

  // Without these two, the page is served without moderation, replays and generated controls.
  const client = Option.getOrNull(yield* Effect.serviceOption(GameClient))
  const game = Option.getOrNull(yield* Effect.serviceOption(CurrentGame))
  const routes = PageRoutes.make(
    socket,
    Option.getOrElse(yield* Effect.serviceOption(Election), () => ({ recover: Effect.succeed(false) })),
    screens,
    { moderate: client?.moderate ?? ServiceDefaults.noModeration },
    game,
    HttpRouter.concatAll(
      yield* PageInfo.make(socket),
      game === null ? HttpRouter.empty : yield* Effect.provideService(PageReplays.make(socket), CurrentGame, game),
      yield* PageMembers.make(socket),
      yield* PageOperations.make(socket)
    ),
    archive
  )
  const request = yield* NodeHttpServer.makeHandler(routes)
  yield* socket.attach({ request, upgrade })

  return WebGateway.of({
    page: socket.page,
    get sharedPage() {
      return socket.sharedPages[0] ?? null
    },
    get sharedPages() {
      return socket.sharedPages
    },
    screens: screens.count,
    rejected: rejections.count
  })
})

/** Provides `WebGateway` on the port of a `PageServer` (see `PageServerHttp`). */
export const layer = Layer.scoped(WebGateway, make)
