/** The WebSocket side of the meeting server: admits clients, and connects them to its rules. */
import { Effect, FiberId, type Scope } from "effect"
import type { IncomingMessage } from "node:http"
import type { Duplex } from "node:stream"
import { type ServerOptions, type WebSocket, WebSocketServer } from "ws"
import { Quota } from "../../../core/network/admission/Quota.ts"
import type { Source } from "../../../core/network/admission/Source.ts"
import { WaitingRoom } from "../../../core/network/admission/WaitingRoom.ts"
import { refusals } from "../../../core/network/MeetRelay.ts"
import { messageBytesMax } from "../../../protocol/Nostr.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { every, runner, supervised } from "../../../services/node/Supervisor.ts"
import { Backlogs } from "./Backlogs.ts"
import * as MeetSessions from "./MeetSessions.ts"

export interface Limits extends MeetSessions.Limits {
  readonly connectionsMax: number
  readonly perAddressMax: number
}

export type Accept = (request: IncomingMessage, duplex: Duplex, head: Buffer, source: Source) => void

/** A client that has not answered one ping by the next is disconnected. */
const pingEveryMs = 30_000
/** How long a refused client has to send its first message, and to answer the close frame. */
const closeTimeoutMs = 2_000
/** The refused clients that are waiting to learn the reason. */
const refusedMax = { each: 64, strangers: 512, here: 512 }
/** Close codes: "policy violation" and "try again later". */
const codeOf = (reason: string): number => reason.startsWith("rate-limited:") ? 1013 : 1008

const socketOptions: ServerOptions & { readonly closeTimeout: number } = {
  noServer: true,
  perMessageDeflate: false,
  maxPayload: messageBytesMax,
  // Each piece of an unfinished message can keep a whole read buffer alive.
  maxFragments: 32,
  maxBufferedChunks: 256,
  autoPong: false,
  closeTimeout: closeTimeoutMs
}

const advice: { readonly [cause: string]: string | undefined } = {
  room: "A room has used up its quota of frames for this hour. Raise --room-quota, or name a TURN server.",
  share:
    "An address has used up its share of a room's frames for this hour. Raise --room-quota, or name a TURN server.",
  address: "An address has used up its quota of frames for this hour. Raise --room-quota, or name a TURN server.",
  total: "The server's quota of frames is running out for this hour. Raise --total-quota, or name a TURN server.",
  [refusals.addressQuota]: "An address has used up its quota of signalling for this hour. Raise --signal-quota.",
  [refusals.totalQuota]: "The server's quota of signalling is running out for this hour. Raise --signal-quota.",
  [refusals.serverFull]: "The server is full, and refuses new clients. Raise --connections.",
  [refusals.addressFull]: "An address has too many clients. Raise --per-address, or add --trust-proxy behind a proxy."
}

/** Clients stay connected until the scope closes. */
export const make = Effect.fnUntraced(function*(
  limits: Limits,
  warn: (text: string, notes: Readonly<Record<string, unknown>>) => void
): Effect.fn.Return<Accept, never, Scope.Scope> {
  const fork = yield* runner("refusal timer")
  const nowMs = yield* Monotonic.reader
  const report = (cause: string, address: string): void => {
    if (advice[cause] !== undefined) warn(advice[cause], { address })
  }
  const sessions = MeetSessions.make(limits, nowMs, report)
  const { connectionsMax, perAddressMax } = limits
  const quota = new Quota({ each: perAddressMax, strangers: connectionsMax, here: connectionsMax })
  const refused = new WaitingRoom<WebSocket>(refusedMax)
  const backlogs = new Backlogs()
  const sockets = new WebSocketServer(socketOptions)
  const pinged = new WeakSet<WebSocket>()

  const admit = (socket: WebSocket, source: Source): void => {
    const writer = backlogs.open(socket)
    const session = sessions.open({ ...writer, close: (reason) => socket.close(codeOf(reason), reason) }, source.name)
    socket.on("message", (data: Buffer, isBinary) => {
      if (socket.readyState === socket.OPEN) session.receive(data, isBinary)
    })
    socket.on("ping", (data) => session.ping() && socket.bufferedAmount === 0 && socket.pong(data))
    socket.on("pong", () => pinged.delete(socket) || session.ping())
    socket.on("close", () => {
      session.close()
      quota.giveBack(source)
    })
  }

  /** Browsers hide why an upgrade was refused, so the reason is the answer to the client's first message. */
  const refuse = (socket: WebSocket, source: Source, reason: string): void => {
    const close = (): void => socket.close(codeOf(reason), reason)
    const timer = fork(Effect.interruptible(Effect.delay(Effect.sync(close), closeTimeoutMs)))
    report(reason, source.name)
    refused.enter(socket, source)?.terminate()
    socket.once("message", (data: Buffer) => {
      socket.send(MeetSessions.refusalOf(data, reason))
      close()
    })
    socket.on("close", () => {
      timer.unsafeInterruptAsFork(FiberId.none)
      refused.leave(socket, source)
    })
  }

  yield* Effect.addFinalizer(() => Effect.sync(() => sockets.clients.forEach((socket) => socket.terminate())))
  yield* supervised("quota reports", every(1_000, Effect.sync(sessions.report)))
  yield* supervised(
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

  return (request, duplex, head, source) =>
    sockets.handleUpgrade(request, duplex, head, (socket) => {
      // On an oversized or malformed message, `ws` closes the connection itself.
      socket.on("error", () => {})
      const refusal = quota.refusal(source)
      if (refusal === null) {
        quota.take(source)
        admit(socket, source)
      } else refuse(socket, source, refusal === "each" ? refusals.addressFull : refusals.serverFull)
      // A client that keeps sending instead of answering the close frame is no longer read.
      let lateBytes = 0
      duplex.on("data", ({ length }: Buffer) => {
        if (refusal === null && socket.readyState === socket.OPEN) return
        lateBytes += length
        if (lateBytes > 2 * messageBytesMax) duplex.pause()
      })
    })
})
