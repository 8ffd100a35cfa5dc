/**
 * Accepts WebSocket clients on the relay's port, from connections that begin with HTTP. Pages from other hosts may
 * connect only if their origin is allowed, so that a website cannot reach the relay through a visitor's browser.
 */
import type { IncomingMessage } from "node:http"
import type { Socket } from "node:net"
import { type RawData, type WebSocket, WebSocketServer } from "ws"
import { type Source, sourceOf } from "../../core/network/admission/Source.ts"
import { isLoopback } from "../../core/network/IpAddress.ts"
import * as Guarded from "../../layers/network/sockets/Guarded.ts"
import { refuseUpgrade } from "../../layers/network/sockets/RequestChecks.ts"
import { lineBytesMax, parse } from "../../protocol/EventRelay.ts"
import type { Wire, WireEnd } from "./RelayWire.ts"

/** A reader is behind when more than this many bytes are buffered. */
const busyBytes = 64 * 1024
const lineFeed = Buffer.from("\n")

export interface AcceptorOptions {
  /** Origins whose pages may connect, in addition to pages on the relay's own host. `*` allows all. */
  readonly origins: ReadonlyArray<string>
  readonly opened: (source: Source, wire: (end: WireEnd) => Wire) => void
  readonly refused: (socket: Socket, detail: string) => void
}

export interface Acceptor {
  /** Takes over a connection that has been identified as HTTP. */
  readonly take: (socket: Socket) => void
  readonly close: () => void
}

const isThisMachine = (host: string): boolean => host === "localhost" || isLoopback(host) || host === "[::1]"

const mayConnect = ({ headers }: IncomingMessage, origins: ReadonlyArray<string>): boolean => {
  const { host, origin } = headers
  if (origin === undefined || origins.includes("*") || origins.includes(origin)) return true
  try {
    const page = new URL(origin).hostname
    const here = new URL(`http://${host ?? ""}`).hostname
    return page === here || (isThisMachine(page) && isThisMachine(here))
  } catch {
    return false
  }
}

/** The response to a plain HTTP request. */
const advice = "This is an event relay. Connect with a WebSocket, or over TCP with one JSON value per line."

export const make = ({ opened, origins, refused }: AcceptorOptions): Acceptor => {
  const sockets = new WebSocketServer({
    noServer: true,
    maxPayload: lineBytesMax,
    perMessageDeflate: false,
    clientTracking: false
  })
  const server = Guarded.httpServer((request, response) => {
    refused(request.socket, advice)
    response.writeHead(426, { "content-type": "text/plain; charset=utf-8", connection: "close", upgrade: "websocket" })
    response.end(`${advice}\n`)
  })
  // Node only enforces request timeouts after "listening", and this server never listens itself.
  server.emit("listening")
  server.on("upgrade", (request, duplex, head) => {
    const socket = duplex as Socket
    if (!mayConnect(request, origins)) {
      const detail =
        `Pages from ${request.headers.origin} may not connect. Start the relay with --origin to allow them.`
      refused(socket, detail)
      return refuseUpgrade(socket, "403 Forbidden", detail)
    }
    sockets.handleUpgrade(
      request,
      socket,
      head,
      (ws) => opened(sourceOf(socket.remoteAddress ?? ""), (end) => wireOf(ws, socket, end))
    )
  })
  return {
    take: (socket) => void server.emit("connection", socket),
    close: () => {
      server.close()
      sockets.close()
    }
  }
}

/** A message that is one pretty-printed JSON text is one line. Other messages are split at their line feeds. */
const oneLine = (message: Buffer): Uint8Array =>
  message.subarray(0, -1).includes(lineFeed) && parse(message.toString().trim()) !== undefined
    ? message.map((byte) => byte === 0x0a || byte === 0x0d ? 0x20 : byte)
    : message

const wireOf = (ws: WebSocket, socket: Socket, end: WireEnd): Wire => {
  let behind = false
  const sent = (): void => {
    if (!behind || ws.bufferedAmount > busyBytes / 2) return
    behind = false
    end.drained()
  }
  ws.on("message", (data: RawData, isBinary) => {
    if (isBinary) return end.binary()
    end.received(oneLine(data as Buffer))
    end.received(lineFeed)
  })
  ws.on("pong", end.heard)
  // On an oversized or malformed message, `ws` closes the connection itself with the right code.
  ws.on("error", (error) => end.closed("reset", error.message))
  ws.on("close", (code) => end.closed(code === 1006 ? "reset" : "closed", `closed with ${code}`))
  return {
    remote: `${socket.remoteAddress}:${socket.remotePort}`,
    write: (lines) => {
      for (const line of lines) ws.send(line.subarray(0, line.length - 1), { binary: false }, sent)
      behind = ws.bufferedAmount > busyBytes
      return !behind
    },
    ask: () => ws.ping(),
    pause: () => ws.pause(),
    resume: () => ws.resume(),
    end: () => ws.close(1000),
    destroy: () => ws.terminate()
  }
}
