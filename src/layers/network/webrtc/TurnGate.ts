/**
 * The Node library reaches its TURN servers through local UDP ports, which work around two bugs:
 *
 * - libdatachannel 0.24 can deadlock, and then block the whole process, if a DTLS handshake arrives through TURN before
 *   ICE has connected (fixed by its pull request 1630). The handshake is held back until then.
 * - libjuice 1.7 rejects a connectivity check whose tie-breaker is 0, which is what Chrome sends through TURN over
 *   TCP or TLS. Such checks are repaired.
 */
import type { IceServer } from "node-datachannel"
import type { RemoteInfo, Socket } from "node:dgram"
import { lookup } from "node:dns/promises"
import * as Guarded from "../sockets/Guarded.ts"
import * as Stun from "./Stun.ts"

type Servers = ReadonlyArray<string | IceServer>

const heldMax = 8
/** A connection sends its last packets after it has been closed. */
const lingerMs = 1_000
const dtlsHandshake = 22

const isStun = (server: string | IceServer): boolean => typeof server === "string"

/** The gate of one peer connection. */
export class TurnGate {
  private readonly sockets: Array<Socket> = []
  /** Null once the gate is open. */
  private held: Array<() => void> | null = []
  private isClosed = false
  private password = ""

  /** `localAddress` is the address from which to reach the servers, or undefined for any. */
  constructor(private readonly localAddress: string | undefined) {}

  /** Returns the servers to give to the library. A TURN server whose name cannot be resolved is left out. */
  async before(servers: Servers): Promise<Array<string | IceServer>> {
    const turns = servers.filter((server) => typeof server !== "string")
    const gated = await Promise.all(turns.map((server) => this.gated(server).catch(() => [])))
    // Behind the gate, a TURN server no longer sees the library's own socket, so it is also asked as a STUN server.
    const asStun = turns.filter(({ hostname }) => hostname !== "127.0.0.1")
      .map(({ hostname, port }) => `stun:${hostname.includes(":") ? `[${hostname}]` : hostname}:${port}`)
    return [...servers.some(isStun) ? servers.filter(isStun) : asStun, ...gated.flat()]
  }

  /** Call with this side's description. */
  describe(sdp: string): void {
    this.password = /^a=ice-pwd:(\S+)/m.exec(sdp)?.[1] ?? ""
  }

  /** Call when ICE has connected. */
  open(): void {
    this.held?.forEach((deliver) => deliver())
    this.held = null
  }

  close(): void {
    this.isClosed = true
    this.held = null
    if (this.sockets.length === 0) return
    setTimeout(() => this.sockets.splice(0).forEach((socket) => socket.close()), lingerMs).unref()
  }

  private async gated(server: IceServer): Promise<IceServer> {
    const found = await lookup(server.hostname, { all: true })
    const { address, family } = found.find((one) => one.family === 4) ?? found[0]!
    const inner = await this.bound("udp4", "127.0.0.1")
    const outer = await this.bound(family === 6 ? "udp6" : "udp4", this.localAddress)
    let library: RemoteInfo | undefined
    inner.on("message", (message, from) => {
      library ??= from
      if (from.port === library.port) outer.send(message, server.port, address, () => {})
    })
    outer.on("message", (message, from) => {
      if (library === undefined || from.port !== server.port || from.address !== address) return
      const to = library
      Stun.repairTieBreaker(message, this.password)
      const deliver = (): void => inner.send(message, to.port, to.address, () => {})
      if (this.held === null || Stun.relayedIn(message)?.[0] !== dtlsHandshake) deliver()
      else if (this.held.length < heldMax) this.held.push(deliver)
    })
    return { ...server, hostname: "127.0.0.1", port: inner.address().port }
  }

  private bound(type: "udp4" | "udp6", address: string | undefined): Promise<Socket> {
    return new Promise((resolve, reject) => {
      if (this.isClosed) return reject(new Error("the connection is closed"))
      const socket = Guarded.datagramSocket({ type }).on("error", reject).unref()
      this.sockets.push(socket)
      socket.bind(0, address, () => resolve(socket))
    })
  }
}
