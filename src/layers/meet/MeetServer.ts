/** The meeting server: a small Nostr relay, and optionally the game's static folder, on one port. */
import { NodeHttpServer } from "@effect/platform-node"
import { Effect, type Scope } from "effect"
import type { Socket } from "node:net"
import { type WebSocket, WebSocketServer } from "ws"
import { Quota } from "../../core/admission/Quota.ts"
import { MeetRelay } from "../../core/MeetRelay.ts"
import { FrameRelay } from "../../core/routes/FrameRelay.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import { type FromServer, readToServer } from "../../protocol/MeetFrames.ts"
import { ClientMessage, messageBytesMax } from "../../protocol/Nostr.ts"
import { jsonReader } from "../../protocol/Reading.ts"
import { every, organ, runner } from "../../services/Organs.ts"
import type { LinkError } from "../../services/PeerLinks.ts"
import { framesSubscription } from "../../webrtc/Driver.ts"
import { linkError, listen } from "../links/LinkPlace.ts"
import { closedWithScope, refuseUpgrade, visitor, visitorBehind } from "../screens/RequestChecks.ts"
import * as Guarded from "../sockets/Guarded.ts"
import * as MeetFiles from "./MeetFiles.ts"

export const defaults = {
  port: 8090,
  connectionsMax: 4_096,
  perAddressMax: 64,
  perSecondMax: 20,
  roomMegabytes: 1_024,
  totalMegabytes: 16_384
} as const

export interface Options {
  /** The address to listen on, or `0.0.0.0` for all of them. */
  readonly address: string
  /**
   * The port, or 0 for any free port.
   * @default 8090
   */
  readonly port?: number | undefined
  /** A folder from `hostless build` to serve. Its page then uses this relay. */
  readonly directory?: string | undefined
  /**
   * The maximum number of remote clients, and separately of local ones.
   * @default 4096
   */
  readonly connectionsMax?: number | undefined
  /**
   * The maximum number of clients per remote address.
   * @default 64
   */
  readonly perAddressMax?: number | undefined
  /**
   * The rate limit on one client's messages.
   * @default 20
   */
  readonly perSecondMax?: number | undefined
  /**
   * The quota of frames per room and hour, for players who have no other route. With 0, no frames are carried.
   * @default 1024
   */
  readonly roomMegabytes?: number | undefined
  /**
   * The quota of frames per hour for all rooms together.
   * @default 16384
   */
  readonly totalMegabytes?: number | undefined
  /** The addresses of trusted proxies. If it is given, proxies on this machine are trusted too. */
  readonly proxies?: ReadonlyArray<string> | undefined
}

/** A client is disconnected when this many bytes are waiting for it. */
const backlogBytesMax = 512 * 1024
/** A client that has not answered one ping by the next is disconnected. */
const pingEveryMs = 30_000

const usedUp = {
  room: "A room has used up its quota of frames for this hour. Raise --room-quota, or name a TURN server.",
  address: "An address has used up its quota of frames for this hour. Raise --room-quota, or name a TURN server.",
  total: "The server has used up its quota of frames for this hour. Raise --total-quota, or name a TURN server."
}

const read = jsonReader(ClientMessage, messageBytesMax)

/** Serves until the scope closes, and returns the port. */
export const serve = Effect.fnUntraced(function*(options: Options): Effect.fn.Return<number, LinkError, Scope.Scope> {
  const { address, connectionsMax = defaults.connectionsMax, port = defaults.port, proxies } = options
  const { perAddressMax = defaults.perAddressMax, perSecondMax = defaults.perSecondMax } = options
  const clock = yield* Effect.clock
  const nowMs = (): number => Number(clock.unsafeCurrentTimeNanos()) / 1e6
  const relay = new MeetRelay(perSecondMax)
  const { roomMegabytes = defaults.roomMegabytes, totalMegabytes = defaults.totalMegabytes } = options
  const run = yield* runner("relay warnings")
  const frames = new FrameRelay(
    { roomBytes: Math.round(roomMegabytes * 1e6), totalBytes: Math.round(totalMegabytes * 1e6) },
    (which) => void run(Effect.logWarning(usedUp[which]))
  )
  const quota = new Quota({ each: perAddressMax, strangers: connectionsMax, here: connectionsMax })
  const sourceOf = proxies === undefined ? visitor : visitorBehind(new Set(proxies))
  const sockets = new WebSocketServer({ noServer: true, maxPayload: messageBytesMax, perMessageDeflate: false })
  const pinged = new WeakSet<WebSocket>()

  const accept = (socket: WebSocket, from: string): void => {
    const send = (text: string): void =>
      socket.bufferedAmount > backlogBytesMax ? socket.terminate() : socket.send(text)
    // Nodes resend lost frames, so a slow reader loses those rather than its connection.
    const sendFrame = (message: FromServer): void => {
      const bytesMax = message[0] === "frame" ? backlogBytesMax / 2 : backlogBytesMax
      if (socket.bufferedAmount <= bytesMax) socket.send(encodeBody(message, "msgpack"))
    }
    const member = frames.open({ address: from, send: sendFrame, disconnect: () => socket.terminate() }, nowMs())
    const subscribed = (id: string, topic: string): void =>
      id === framesSubscription ? member.welcome(topic, nowMs()) : undefined
    const session = relay.open({ send, subscribed }, from, nowMs())
    socket.on("message", (data: Buffer, isBinary) => {
      if (socket.readyState !== socket.OPEN) return
      if (isBinary) member.receive(() => readToServer(data), nowMs())
      else if (!session.receive(data.length, () => read(data), nowMs())) socket.terminate()
    })
    // `ws` answers pings by itself, so they count against the rate.
    socket.on("ping", () => session.receive(0, () => ["CLOSE", ""], nowMs()) || socket.terminate())
    socket.on("pong", () => pinged.delete(socket))
    // On an oversized or malformed message, `ws` closes the connection itself.
    socket.on("error", () => {})
    socket.on("close", session.close)
    socket.on("close", member.close)
  }

  const server = Guarded.httpServer(yield* NodeHttpServer.makeHandler(MeetFiles.answer(options.directory)))
  server.maxConnections = 4 * connectionsMax
  server.on("upgrade", (request, duplex, head) => {
    const source = sourceOf((duplex as Socket).remoteAddress ?? "", request.headers)
    if (!quota.take(source)) return refuseUpgrade(duplex, "429 Too Many Requests", "Too many connections.")
    duplex.once("close", () => quota.giveBack(source))
    sockets.handleUpgrade(request, duplex, head, (socket) => accept(socket, source.name))
  })
  yield* closedWithScope(server)
  yield* Effect.addFinalizer(() => Effect.sync(() => sockets.clients.forEach((socket) => socket.terminate())))
  yield* organ("quota reports", every(1_000, Effect.sync(() => frames.report(nowMs()))))
  yield* organ(
    "relay keepalive",
    every(
      pingEveryMs,
      Effect.sync(() => {
        for (const socket of sockets.clients) {
          if (pinged.has(socket)) socket.terminate()
          else socket.ping()
          pinged.add(socket)
        }
      })
    )
  )
  return yield* Effect.mapError(listen(server, address, port), (error) => linkError("TCP", { address, port }, error))
})
