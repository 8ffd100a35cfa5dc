/**
 * The page's socket over HTTP: on loopback, or on the address that other machines know when the page is shared.
 */
import { Effect, Layer, Scope } from "effect"
import { randomBytes } from "node:crypto"
import type { ServerResponse } from "node:http"
import type { Server as Listener } from "node:net"
import { AddressRateLimiter } from "../../core/admission/AddressRateLimiter.ts"
import { sourceOf } from "../../core/admission/Source.ts"
import { AddressLimits } from "../../services/AddressLimits.ts"
import { GatewayError, type PageHandlers, PageServer } from "../../services/PageServer.ts"
import { SharedPage } from "../../services/SharedPage.ts"
import { listen } from "../links/LinkPlace.ts"
import * as Gate from "../sockets/Gate.ts"
import * as Guarded from "../sockets/Guarded.ts"
import * as Networks from "../sockets/Networks.ts"
import * as Turns from "../sockets/Turns.ts"
import * as Warnings from "../sockets/Warnings.ts"
import * as Callers from "./Callers.ts"
import {
  closedWithScope,
  type Doors,
  doorsOf,
  inside,
  isOwnHost,
  notServed,
  outsideOf,
  refusalOf,
  refuseUpgrade,
  visitor,
  visitorBehind
} from "./Doorkeeper.ts"
import * as GatewayMetrics from "./GatewayMetrics.ts"
import * as PageFiles from "./PageFiles.ts"
import * as Tickets from "./Tickets.ts"

export interface PageServerOptions {
  /** The port, or undefined for the first free one from 8080. 0 takes any. */
  readonly port?: number | undefined
  /** Where the node is reached by others: one of this machine's IPv4 addresses; `0.0.0.0`: all of them. */
  readonly address: string
  /** Whether other machines may open the page. Otherwise it is served on loopback only. */
  readonly share?: boolean | undefined
  /**
   * The address that players open where a proxy stands before this page, such as `https://game.example/pong/`. That one is
   * shown and told to peers, whether the page is shared or not.
   */
  readonly origin?: string | undefined
  /**
   * Where clients' addresses are taken from proxies (`X-Forwarded-For`): those at this machine, and those at these addresses. Default:
   * from connections only.
   */
  readonly proxies?: ReadonlyArray<string> | undefined
  /** The file of the user's own scene module, served at /scene.js with the directory beside it that has its name: `scene/`. */
  readonly scene?: string | undefined
  /** The key to play with, 32 hexadecimal digits: for gateways that share one address. Default: a new one with each start. */
  readonly key?: string | undefined
  /** Where the built browser client lies; found by itself if not told. */
  readonly webRoot?: string | undefined
}

/** Where ports are tried from when none is asked for, and how many. */
export const portFrom = 8080
const portsTried = 200

const tooMany =
  "One address holds many connections to the page, or many addresses do: the oldest are closed. Players who share "
  + "an address need a higher limit: --per-address idle=N."

/** Connections a second that are let in, of each address and in all; and how many may wait for it. */
const arrivals = { each: 250, all: 1_000, burst: 4, outside: 2_048 }
/** Requests a second that are answered: likewise. */
const requests = arrivals
/** As an HTTP server that listens by itself has its sockets. */
const asHttp = { allowHalfOpen: true, noDelay: true } as const

const isTaken = (error: NodeJS.ErrnoException): boolean => error.code === "EADDRINUSE" || error.code === "EACCES"

const because = (reason: GatewayError["reason"], detail: string) => new GatewayError({ reason, detail })

const listenError = (error: NodeJS.ErrnoException, host: string, port: number): GatewayError =>
  error.code === "EADDRINUSE"
    ? because(
      "port",
      `Port ${port} on ${host} is taken by another program. Choose another one, ` +
        `or none to take the first free one from ${portFrom}.`
    )
    : error.code === "EACCES"
    ? because("port", `This user may not listen on port ${port}. Choose one above 1023.`)
    : because(
      "address",
      `The page cannot be served on ${host}: ${error.message}. Give one of this machine's addresses.`
    )

const bind = (server: Listener, host: string, port: number | undefined): Effect.Effect<number, GatewayError> => {
  if (port !== undefined) {
    return listen(server, host, port).pipe(Effect.mapError((error) => listenError(error, host, port)))
  }
  const from = (candidate: number): Effect.Effect<number, GatewayError> =>
    listen(server, host, candidate).pipe(
      Effect.catchAll((error) =>
        isTaken(error) && candidate + 1 < portFrom + portsTried
          ? from(candidate + 1)
          : Effect.fail(
            isTaken(error)
              ? because("port", `All ports from ${portFrom} to ${candidate} are taken on ${host}. Name a free one.`)
              : listenError(error, host, candidate)
          )
      )
    )
  return from(portFrom)
}

const refuse = (response: ServerResponse, status: number, reason: string): void => {
  response.writeHead(status, {
    "content-type": "text/plain; charset=utf-8",
    "cache-control": "no-store",
    ...(status >= 429 && { "retry-after": "1" }),
    ...(status === 429 && { connection: "close" })
  })
  response.end(`${reason}\n`)
}

const make = (options: PageServerOptions) =>
  Effect.gen(function*() {
    let isShared = options.share ?? false
    const own = Networks.isLoopback(options.address) ? options.address : "127.0.0.1"
    // Shared on a LAN, the page is served on all addresses, so that this machine's own player keeps a loopback address.
    const host = isShared && !Networks.isLoopback(options.address) ? "0.0.0.0" : own
    const metrics = yield* GatewayMetrics.make
    const [key, ownKey] = [options.key ?? randomBytes(16).toString("hex"), randomBytes(16).toString("hex")]
    let addresses: ReadonlyArray<string> = []
    const outside = options.origin === undefined ? null : outsideOf(options.origin)
    if (outside === null && options.origin !== undefined) {
      return yield* because("address", `${options.origin} is no address of a page, such as https://game.example/pong/.`)
    }
    let doors: Doors = doorsOf([], null)
    let handlers: PageHandlers | null = null
    let refused = 0

    const proxies = options.proxies === undefined ? null : new Set(options.proxies.map(Networks.plain))
    const visitorOf = proxies === null ? visitor : visitorBehind(proxies)
    const asked = new AddressRateLimiter(requests, randomBytes(4).readUInt32BE(), performance.now())
    const server = Guarded.httpServer((request, response) => {
      // It asked for too much at once (Callers).
      if (request.socket.destroyed) return
      if (!asked.passes(visitorOf(request.socket.remoteAddress ?? "", request.headers).name, performance.now())) {
        return refuse(response, 429, "Too many requests come from your address.")
      }
      if (!isOwnHost(request, doors)) return refuse(response, 403, notServed)
      if (handlers === null) return refuse(response, 503, "The node is starting.")
      request.url = inside(request.url ?? "/", outside)
      handlers.request(request, response)
    })
    server.on("upgrade", (request, socket, head) => {
      request.url = inside(request.url ?? "/", outside)
      const refusal = refusalOf(request, doors, key, ownKey)
      if (refusal !== null || handlers === null) {
        refused++
        metrics.refused(1)
        const [status, reason] = refusal ?? [503, "the node is starting"]
        return refuseUpgrade(socket, `${status} Refused`, reason)
      }
      handlers.upgrade(request, socket, head)
    })
    const { idle } = yield* AddressLimits
    const warn = yield* Warnings.make
    // Whose connections a proxy's are, nobody knows before they ask.
    const callerOf = (remote: string) => ({
      ...sourceOf(remote),
      ...(proxies?.has(Networks.plain(remote)) === true && { isHere: true })
    })
    Callers.bound(server, idle, callerOf, ({ name }) => warn(tooMany, { address: name }))

    // An HTTP server looks at its clients' time limits from then on only, and this one never listens by itself.
    server.emit("listening")
    const makeGate = () =>
      Gate.server(
        asHttp,
        arrivals,
        (socket) => {
          server.emit("connection", socket)
          Turns.keep(socket)
        },
        (address) => warn(Warnings.flooded("connections", "the page"), { address })
      )
    const gate = makeGate()
    yield* closedWithScope(server, gate)
    const port = yield* bind(gate, host, options.port)
    /** Where other machines come in: another port, where the page is shared only later. */
    let portOutside = port
    const look = (): void => {
      if (isShared) addresses = Networks.addressesOf(options.address)
      const at = (port: number) => (address: string) => [Networks.inUrl(address), port] as const
      doors = doorsOf([...[own, "localhost"].map(at(port)), ...addresses.map(at(portOutside))], outside)
    }
    look()
    if (isShared) yield* Networks.watch(options.address, look)

    const scope = yield* Effect.scope
    const share = Effect.gen(function*() {
      if (isShared) return
      if (!Networks.isLoopback(options.address)) {
        const gate = makeGate()
        yield* Effect.addFinalizer(() => Effect.sync(() => gate.close()))
        portOutside = yield* bind(gate, Networks.everywhere, undefined)
        yield* Networks.watch(options.address, look)
      }
      isShared = true
      look()
    }).pipe(Scope.extend(scope), Effect.uninterruptible, (yield* Effect.makeSemaphore(1)).withPermits(1))

    const pageAt = (port: number, key: string) => (address: string) =>
      `http://${Networks.withPort(address, port)}/#key=${key}`
    return PageServer.of({
      page: pageAt(port, ownKey)(own),
      get sharedPages() {
        return outside === null ? addresses.map(pageAt(portOutside, key)) : [`${outside.href}#key=${key}`]
      },
      share,
      key,
      ownKey,
      isProxied: outside !== null || proxies !== null,
      visitor: visitorOf,
      ...Tickets.make(),
      scene: options.scene ?? null,
      webRoot: options.webRoot ?? PageFiles.built("index.html"),
      attach: (attached) =>
        Effect.acquireRelease(
          Effect.sync(() => {
            handlers = attached
          }),
          () =>
            Effect.sync(() => {
              handlers = null
            })
        ),
      refused: Effect.sync(() => refused)
    })
  })

/** Binds the page's socket, and tells peers where the page is if it is shared. */
export const layer = (options: PageServerOptions): Layer.Layer<PageServer | SharedPage, GatewayError> =>
  Layer.effect(SharedPage, Effect.map(PageServer, ({ sharedPages }) => sharedPages[0] ?? null)).pipe(
    Layer.provideMerge(Layer.scoped(PageServer, make(options)))
  )
