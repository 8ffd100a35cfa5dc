/**
 * The relay's listener. It applies the connection limits, and uses a connection's first bytes to distinguish HTTP (a
 * WebSocket handshake) from JSON lines.
 */
import type { Server, Socket } from "node:net"
import { Quota } from "../../core/network/admission/Quota.ts"
import { type Source, sourceOf } from "../../core/network/admission/Source.ts"
import { bye } from "../../core/network/eventrelay/Lines.ts"
import * as Gate from "../../layers/network/sockets/Gate.ts"
import * as Warnings from "../../layers/network/sockets/Warnings.ts"
import type { Reason } from "../../protocol/EventRelay.ts"
import type { Wire, WireEnd } from "./RelayWire.ts"
import * as TcpRelayWire from "./TcpRelayWire.ts"
import * as WebSocketAcceptor from "./WebSocketAcceptor.ts"

export interface IntakeOptions {
  /** The maximum number of remote connections. This machine may have as many again. */
  readonly connectionsMax: number
  readonly perAddressMax: number
  readonly origins: ReadonlyArray<string>
  /** Called for each accepted connection. It must call `wire` synchronously. */
  readonly opened: (source: Source, wire: (end: WireEnd) => Wire) => void
  readonly refused: (remote: string, reason: Reason, detail: string) => void
}

/** Connections accepted per second, per address and in total, and how many may queue to be accepted. */
const arrivals = { each: 500, all: 1_000, burst: 4, outside: 2_048 }
/** How many bytes a socket buffers before it signals backpressure. */
const highWaterMark = 64 * 1024
/** A refused client that does not close its connection is cut off after this long. */
const turnedAwayMs = 1_000

const get = "GET /"
const methods = /^(?:HEAD|POST|PUT|DELETE|OPTIONS|PATCH|CONNECT|TRACE|PRI) \S+ HTTP\//

/** Detects the protocol from the first bytes. Returns null if more are needed. */
const detectProtocol = (first: Buffer): "http" | "other http" | "lines" | null => {
  const text = first.subarray(0, 1024).toString("latin1")
  if (text.startsWith(get)) return "http"
  if (get.startsWith(text)) return null
  return methods.test(text) ? "other http" : "lines"
}

const remoteOf = (socket: Socket): string => `${socket.remoteAddress}:${socket.remotePort}`

export class Intake {
  readonly server: Server
  private readonly sockets = new Set<Socket>()
  private readonly places: Quota
  private readonly acceptor: WebSocketAcceptor.Acceptor

  constructor(private readonly options: IntakeOptions) {
    const { connectionsMax, perAddressMax } = options
    this.places = new Quota({ each: perAddressMax, strangers: connectionsMax, here: connectionsMax })
    this.acceptor = WebSocketAcceptor.make({
      origins: options.origins,
      opened: options.opened,
      refused: (socket, detail) => options.refused(remoteOf(socket), "http", detail)
    })
    this.server = Gate.server(
      { highWaterMark },
      arrivals,
      (socket) => {
        if (this.admit(socket)) this.open(socket)
      },
      (address) => options.refused(address, "too many connections", Warnings.flooded("connections", "the relay"))
    )
  }

  close(): void {
    this.acceptor.close()
    for (const socket of this.sockets) socket.destroy()
  }

  private admit(socket: Socket): boolean {
    const source = sourceOf(socket.remoteAddress ?? "")
    const refusal = this.places.refusal(source)
    this.sockets.add(socket)
    socket.on("close", () => this.sockets.delete(socket))
    if (refusal !== null) {
      const { connectionsMax, perAddressMax } = this.options
      const [many, whose] = refusal === "each" ? [perAddressMax, ` from ${source.name}`] : [connectionsMax, ""]
      this.turnAway(socket, "too many connections", `${many} clients${whose} are already connected.`)
      return false
    }
    this.places.take(source)
    socket.on("close", () => this.places.giveBack(source))
    return true
  }

  private turnAway(socket: Socket, reason: Reason, detail: string): void {
    this.options.refused(remoteOf(socket), reason, detail)
    socket.end(`${bye(reason, detail)}\n`)
    socket.resume()
    socket.setTimeout(turnedAwayMs, () => socket.destroy())
  }

  /**
   * Registers the client at once, because one that never sends still receives events. Its first bytes may yet be HTTP.
   */
  private open(socket: Socket): void {
    this.options.opened(sourceOf(socket.remoteAddress ?? ""), (end) => {
      let first: Buffer | null = Buffer.alloc(0)
      const begin = (chunk: Uint8Array): void => {
        first = Buffer.concat([first!, chunk])
        const what = detectProtocol(first)
        if (what === null) return
        const bytes = first
        first = null
        if (what === "lines") return end.received(bytes)
        wire.release()
        end.closed("closed", "switched to HTTP")
        if (what === "other http") return this.turnAway(socket, "http", "This port accepts HTTP only for WebSockets.")
        socket.pause()
        socket.unshift(bytes)
        this.acceptor.take(socket)
        // Adding a listener does not resume a socket that was explicitly paused.
        process.nextTick(() => socket.resume())
      }
      const wire = TcpRelayWire.make(socket, {
        ...end,
        received: (chunk) => first === null ? end.received(chunk) : begin(chunk)
      })
      return wire
    })
  }
}
