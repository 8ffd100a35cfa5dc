/** A path on an app's own HTTP server. The app's listeners get every other request, and none for this path. */
import { Context } from "effect"
import { subscribe, unsubscribe } from "node:diagnostics_channel"
import type { EventEmitter } from "node:events"
import type { IncomingMessage, ServerResponse } from "node:http"
import type { Server, Socket } from "node:net"
import * as Guarded from "../network/sockets/Guarded.ts"
import { everywhere, inUrl, ownAddresses } from "../network/sockets/Networks.ts"
import { type AllowLists, allowListsOf, outsideOf, refuseUpgrade } from "../network/sockets/RequestChecks.ts"
import { refuse } from "./LimitedServer.ts"

export interface MountPoint {
  /** It has no trailing slash. */
  readonly path: string
  readonly scheme: "http" | "https"
  readonly addresses: () => ReadonlyArray<ReturnType<Server["address"]>>
  /** Gets the events `request` and `upgrade`, without `path` in their URLs. While it is null, they are answered with 503. */
  target: EventEmitter | null
}

/** If it is set, the page is served there instead of on a port of its own. */
export class Mount
  extends Context.Reference<Mount>()("hostless/Mount", { defaultValue: (): MountPoint | null => null })
{}

/** For a node that needs no page. */
export const nowhere = (): MountPoint => ({ path: "", scheme: "http", addresses: () => [], target: null })

/** The app's server may begin to listen at any time, so the result must not be kept. */
export const allowListsAt = ({ addresses, scheme }: MountPoint, outside: ReadonlyArray<URL>): AllowLists => {
  const own = addresses().flatMap((bound) => {
    if (bound === null || typeof bound === "string") return []
    const hosts = [everywhere, "::"].includes(bound.address) ? ["127.0.0.1", "::1", ...ownAddresses()] : [bound.address]
    return ["localhost", ...hosts.map(inUrl)].flatMap((host) => outsideOf(`${scheme}://${host}:${bound.port}`) ?? [])
  })
  return allowListsOf([], [...own, ...outside])
}

const unavailable = "The game is starting or stopping."

const isBelow = (url: string, path: string): boolean => url.startsWith(path) && /^[/?]?$/.test(url.charAt(path.length))

const passRequest = ({ path, target }: MountPoint, request: IncomingMessage, response: ServerResponse): void => {
  const rest = request.url!.slice(path.length)
  // A pipelined request would leak if its connection closed (see `LimitedServer`).
  if (response.socket === null) return refuse(response, 429, "Send one request at a time on each connection.")
  if (target === null) return refuse(response, 503, unavailable)
  // The built-in page has relative links.
  if (!rest.startsWith("/")) return void response.writeHead(307, { location: `.${/\/[^/]+$/.exec(path)![0]}/` }).end()
  target.emit("request", Object.assign(request, { url: rest }), response)
}

const passUpgrade = ({ path, target }: MountPoint, request: IncomingMessage, socket: Socket, head: Buffer): void => {
  Guarded.adopt(socket)
  if (target === null) return refuseUpgrade(socket, "503 Refused", unavailable)
  target.emit("upgrade", Object.assign(request, { url: request.url!.slice(path.length) }), socket, head)
}

/** Node reports upgrades only while a server has a listener for them. */
const wantsUpgrades = (): void => {}

/** Without a listener, Node treats an upgrade as a plain request. Clients that offer HTTP/2 to the app depend on that. */
const withoutOwnListener = <A>(server: EventEmitter, run: () => A): A => {
  server.off("upgrade", wantsUpgrades)
  try {
    return run()
  } finally {
    server.on("upgrade", wantsUpgrades)
  }
}

/** Versions of Node without `shouldUpgradeCallback` cannot decide for each request, so they parse it again. */
const declineUpgrade = (server: Server, request: IncomingMessage, socket: Socket, head: Buffer): void => {
  const headers = request.rawHeaders.map((text, at) => at % 2 === 0 ? `${text}: ` : `${text}\r\n`).join("")
  const start = Buffer.from(`${request.method} ${request.url} HTTP/${request.httpVersion}\r\n${headers}\r\n`, "latin1")
  withoutOwnListener(server, () => {
    server.emit(Guarded.schemeOf(server) === "https" ? "secureConnection" : "connection", socket)
    socket.emit("data", Buffer.concat([start, head]))
  })
}

const pointsByServer = new WeakMap<Server, Set<MountPoint>>()

/** Wraps `emit`, because the app may add its listeners later. The wrapper stays, since others may have wrapped it in turn. */
const intercept = (
  server: Server & { shouldUpgradeCallback?: (request: IncomingMessage) => boolean }
): Set<MountPoint> => {
  const points = new Set<MountPoint>()
  const pointOf = ({ url = "" }: IncomingMessage): MountPoint | undefined =>
    [...points].find(({ path }) => isBelow(url, path))
  const shouldUpgrade = server.shouldUpgradeCallback?.bind(server)
  if (shouldUpgrade !== undefined) {
    server.shouldUpgradeCallback = (request) =>
      points.size === 0
        ? shouldUpgrade(request)
        : pointOf(request) !== undefined || withoutOwnListener(server, () => shouldUpgrade(request))
  }
  const emit: EventEmitter["emit"] = server.emit.bind(server)
  server.emit = (name: string | symbol, ...details: Array<unknown>): boolean => {
    if (points.size === 0 || !(name === "request" || name === "checkContinue" || name === "upgrade")) {
      return emit(name, ...details)
    }
    const [request, response] = details as [IncomingMessage, ServerResponse]
    const upgrade = details as [IncomingMessage, Socket, Buffer]
    const point = pointOf(request)
    if (point === undefined) {
      if (name !== "upgrade" || server.listeners(name).some((one) => one !== wantsUpgrades)) {
        return emit(name, ...details)
      }
      // The parser that has reported the upgrade is still running.
      if (shouldUpgrade === undefined) process.nextTick(declineUpgrade, server, ...upgrade)
      else request.socket.destroy()
    } else if (name === "upgrade") {
      passUpgrade(point, ...upgrade)
    } else {
      if (name === "checkContinue") response.writeContinue()
      passRequest(point, request, response)
    }
    return true
  }
  pointsByServer.set(server, points)
  return points
}

/** Returns a function that undoes it. */
const addTo = (server: Server, point: MountPoint): () => void => {
  const points = pointsByServer.get(server) ?? intercept(server)
  const events: EventEmitter = server
  if (points.size === 0) events.on("upgrade", wantsUpgrades)
  points.add(point)
  return () => {
    points.delete(point)
    if (points.size === 0) events.off("upgrade", wantsUpgrades)
  }
}

/** Node publishes each accepted connection here, before any of its data is read. */
const connections = "net.server.socket"

/**
 * Takes the path until `release` is called. Returns null if it overlaps another mount of this server.
 *
 * For `localhost`, Fastify listens on a second server that it does not reveal. With `handler`, the path is also taken on
 * every other server whose requests go to that function, as soon as it accepts a connection.
 */
export const take = (
  server: Server,
  path: string,
  handler?: unknown
): (MountPoint & { readonly release: () => void }) | null => {
  const taken = [...pointsByServer.get(server) ?? []]
  if (taken.some((other) => isBelow(path, other.path) || isBelow(other.path, path))) return null
  const releases = new Map<Server, () => void>()
  const onConnection = (message: unknown): void => {
    const other = (message as { readonly socket: { readonly server?: Server } }).socket.server
    if (other === undefined || releases.has(other)) return
    if ((other as EventEmitter).listeners("request").some((one) => one === handler)) {
      releases.set(other, addTo(other, point))
    }
  }
  const point = {
    path,
    scheme: Guarded.schemeOf(server)!,
    addresses: () => Array.from(releases.keys(), (one) => one.address()),
    target: null,
    release: (): void => {
      unsubscribe(connections, onConnection)
      for (const release of releases.values()) release()
    }
  }
  releases.set(server, addTo(server, point))
  if (handler !== undefined) subscribe(connections, onConnection)
  return point
}
