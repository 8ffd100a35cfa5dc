/** The HTTP server for the page. It listens on loopback, or on the network if the page is shared. */
import { Effect, Layer, Scope } from "effect"
import { randomBytes } from "node:crypto"
import type { IncomingMessage, ServerResponse } from "node:http"
import type { Server as Listener, Socket } from "node:net"
import { setTimeout } from "node:timers/promises"
import { ClusterOrigins, type SeenCluster } from "../../../core/network/admission/ClusterOrigins.ts"
import { originOf } from "../../../core/network/eventrelay/Origins.ts"
import * as Invitation from "../../../protocol/Invitation.ts"
import { GatewayError, type PageHandlers, PageServer } from "../../../services/http/PageServer.ts"
import { SharedPage } from "../../../services/http/SharedPage.ts"
import { idleMax } from "../../clients/sessions/ClientAllowances.ts"
import * as GatewayMetrics from "../../clients/sessions/GatewayMetrics.ts"
import { PageStore } from "../../clients/sessions/PageStore.ts"
import { listen } from "../../network/links/LinkPlace.ts"
import * as Networks from "../../network/sockets/Networks.ts"
import {
  type AllowLists,
  allowListsOf,
  closedWithScope,
  hasBearerToken,
  hasOperatorToken,
  healthCheckOf,
  inside,
  isAllowedOrigin,
  isOwnHost,
  isRemoteOrigin,
  notServed,
  operatorTokenProblem,
  otherOrigins,
  outsideOf,
  publicUrlOf,
  refusalOf,
  refuseUpgrade
} from "../../network/sockets/RequestChecks.ts"
import * as Turns from "../../network/sockets/Turns.ts"
import * as Warnings from "../../network/sockets/Warnings.ts"
import * as PageFiles from "../assets/PageFiles.ts"
import * as Embedding from "../Embedding.ts"
import * as LimitedServer from "../LimitedServer.ts"
import { allowListsAt, Mount, type MountPoint } from "../Mount.ts"
import * as Proxies from "../Proxies.ts"
import { backendTokenProblem, keysOf } from "./PageAccess.ts"
import * as Tickets from "./Tickets.ts"

const usualStopDelayMs = 2_000
/** A server that has not been checked for this long is not behind a load balancer. */
const checkedWithinMs = 60_000
const finishWithinMs = 2_000
const checkEveryMs = 20

interface PageShutdown {
  /** Sees every request. Returns true if it has dealt with this one. */
  readonly intercepts: (request: IncomingMessage, response: ServerResponse) => boolean
  /** Runs the shutdown when the scope closes. */
  readonly onClose: Effect.Effect<void, never, Scope.Scope>
}

/**
 * A load balancer keeps sending requests until it notices that a server is stopping. So the server first fails its
 * check while it still serves, and then finishes the responses that it has begun.
 */
const makeShutdown = (isProxied: boolean, stopDelayMs: number | undefined): PageShutdown => {
  let phase: "running" | "leaving" | "closed" = "running"
  let checkedAtMs = -Infinity
  let unfinished = 0

  // These waits concern real sockets, so they do not use `Clock`.
  const shutDown = async (): Promise<void> => {
    const delayMs = stopDelayMs ?? (performance.now() - checkedAtMs < checkedWithinMs ? usualStopDelayMs : 0)
    if (delayMs === 0 && !isProxied) return
    phase = "leaving"
    await setTimeout(delayMs)
    phase = "closed"
    for (let waitedMs = 0; waitedMs < finishWithinMs; waitedMs += checkEveryMs) {
      if (unfinished === 0) return
      await setTimeout(checkEveryMs)
    }
  }

  return {
    intercepts: (request, response) => {
      if (phase === "closed") {
        // Proxies try another server after a closed connection, but pass a 503 on to the player.
        request.socket.destroy()
        return true
      }
      unfinished++
      // A streamed body has more listeners than Node allows without a warning. They end with the response.
      response.setMaxListeners(0).once("close", () => unfinished--)
      const check = healthCheckOf(request)
      if (check === "serving") checkedAtMs = performance.now()
      if (phase === "running") return false
      response.setHeader("connection", "close")
      if (check !== "serving" && check !== "ready") return false
      LimitedServer.refuse(response, 503, `Not ${check}: this server is stopping.`)
      return true
    },
    onClose: Effect.acquireRelease(Effect.sync(() => void (phase = "running")), () => Effect.promise(shutDown))
  }
}

export interface PageServerOptions {
  /**
   * The port to listen on, or 0 for any free port.
   * @default the first free port from 8080
   */
  readonly port?: number | undefined
  /** The value of PORT, which may belong to another program. Without `port`, it is used if it is free. */
  readonly platformPort?: number | undefined
  /** The local IPv4 address at which others reach this node, or `0.0.0.0` for all of them. */
  readonly address: string
  /**
   * Whether other machines may open the page. If not, it is served on loopback only.
   * @default false
   */
  readonly share?: boolean | undefined
  /**
   * The page's public URL behind a reverse proxy, such as `https://game.example/pong/`. It is shown to players and sent
   * to peers whether or not `share` is set.
   */
  readonly origin?: string | undefined
  /** Further public URLs of the same page. Links use `origin`. */
  readonly originAliases?: ReadonlyArray<string> | undefined
  /**
   * The addresses or CIDR ranges of trusted proxies. If set, client addresses are read from `X-Forwarded-For` or `Forwarded` in
   * requests from these addresses or from this machine. By default those headers are ignored.
   */
  readonly proxies?: ReadonlyArray<string> | undefined
  /** How many proxies every request passes through. Unless `proxies` lists some, they may have any address. */
  readonly proxyHops?: number | undefined
  /** The header in which the proxy names the client, such as `X-Real-IP`. It takes precedence over `proxyHops`. */
  readonly proxyHeader?: string | undefined
  /**
   * How long a stopping node keeps serving while `/serving` fails, so that a load balancer can notice.
   * @default 2000 if `/serving` was requested in the last minute, otherwise 0
   */
  readonly stopDelayMs?: number | undefined
  /**
   * The path of the game's scene module, which is served at `/scene.js`. The directory of the same name next to it
   * (`coins/` for `coins.js`) holds its assets.
   */
  readonly scene?: string | undefined
  /** The directory of a built app, which is served in place of the built-in page (see `hostless/client`). */
  readonly app?: string | undefined
  /**
   * Other origins whose pages may connect, such as `https://game.example`, or `*` for all. They still need the key.
   */
  readonly allowOrigins?: ReadonlyArray<string> | undefined
  /**
   * Other sites that may show the page in a frame, such as `https://portal.example` or `https://*.portal.example`.
   * @default none
   */
  readonly allowEmbed?: ReadonlyArray<string> | undefined
  /**
   * The players' access key, as 32 hexadecimal digits. Set it when several gateways share one address.
   * @default a random key on each start, or the player key of a private cluster
   */
  readonly key?: string | undefined
  /** The invitation of a private cluster. Its player key then opens the page of every node, unless `key` is set. */
  readonly invitation?: Invitation.Invitation | undefined
  /**
   * A secret of at least 16 characters, sent as `Authorization: Bearer …`. The status, the metrics and
   * administrative actions require it or the owner's key, even from this machine.
   * @default none, so only the owner's key opens them
   */
  readonly operatorToken?: string | undefined
  /**
   * A secret of at least 16 characters that turns on the routes under `/api/backend`, which read and change every room.
   * It must differ from all other secrets.
   */
  readonly backendToken?: string | undefined
  /** The directory of the built browser client. By default it is found in the package. */
  readonly webRoot?: string | undefined
}

/** The first port to try when none is given. */
export const portFrom = 8080

const pageAt = (port: number, key: string) => (address: string) =>
  `http://${Networks.withPort(address, port)}/#key=${key}`
const portsTried = 200
/** The kernel drops connections beyond this, and their clients retry only after seconds. */
const backlog = 4_096

const tooMany = "Too many connections to the page; closing the oldest. Players who share "
  + "an address need a higher limit: --per-address idle=N."

const isTaken = (error: NodeJS.ErrnoException): boolean => error.code === "EADDRINUSE" || error.code === "EACCES"

const because = (reason: GatewayError["reason"], detail: string) => new GatewayError({ reason, detail })

const listenError = (error: NodeJS.ErrnoException, host: string, port: number): GatewayError =>
  error.code === "EADDRINUSE"
    ? because(
      "port",
      `Port ${port} on ${host} is taken by another program. Choose another port, ` +
        `or omit it to use the first free one from ${portFrom}.`
    )
    : error.code === "EACCES"
    ? because("port", `Permission denied for port ${port}. Choose a port above 1023.`)
    : because(
      "address",
      `The page cannot be served on ${host}: ${error.message}. Give one of this machine's addresses.`
    )

const bind = (server: Listener, host: string, port: number | undefined): Effect.Effect<number, GatewayError> => {
  if (port !== undefined) {
    return listen(server, host, port, backlog).pipe(Effect.mapError((error) => listenError(error, host, port)))
  }
  const from = (candidate: number): Effect.Effect<number, GatewayError> =>
    listen(server, host, candidate, backlog).pipe(
      Effect.catchAll((error) =>
        isTaken(error) && candidate + 1 < portFrom + portsTried
          ? from(candidate + 1)
          : Effect.fail(
            isTaken(error)
              ? because("port", `All ports from ${portFrom} to ${candidate} are taken on ${host}. Choose a free port.`)
              : listenError(error, host, candidate)
          )
      )
    )
  return from(portFrom)
}

const randomKey = (): string => randomBytes(16).toString("hex")

/** The page's keys and a function that binds its port. With a `PageStore`, both stay the same across restarts. */
const addressOf = Effect.fnUntraced(function*(options: PageServerOptions) {
  const store = yield* PageStore
  const before = store?.found.access
  const key = options.key ?? before?.key ?? randomKey()
  // Every player gets `key`, so an owner's key that has been given as that is spent.
  const isSpent = before?.ownKey === key.toLowerCase()
  if (isSpent) yield* Effect.logWarning("The key for players was the owner's key, so the owner has a new one.")
  const ownKey = isSpent ? randomKey() : before?.ownKey ?? randomKey()
  const bindPage = (server: Listener, host: string): Effect.Effect<number, GatewayError> => {
    const bindAt = (requestedPort: number | null): Effect.Effect<number, GatewayError> => {
      const asRequested = bind(server, host, requestedPort ?? undefined)
      return Effect.tap(
        // Open pages expect the node on its previous port, so prefer that one unless the option has changed.
        before?.requestedPort === requestedPort
          ? Effect.orElse(bind(server, host, before.port), () => asRequested)
          : asRequested,
        (port) => store?.save({ access: { key, ownKey, port, requestedPort } })
      )
    }
    const { platformPort, port = null } = options
    if (port !== null || platformPort === undefined) return bindAt(port)
    const warn = (used: number): Effect.Effect<void> =>
      Effect.logWarning(
        `PORT is ${platformPort}, which is taken or not permitted, so the page is on port ${used}. `
          + "Use --http-port or GAME_HTTP_PORT to insist on a port."
      )
    return Effect.catchIf(bindAt(platformPort), ({ reason }) => reason === "port", () => Effect.tap(bindAt(null), warn))
  }
  if (options.invitation === undefined || options.key !== undefined) return { bindPage, keys: { key, ownKey } }
  const playerKey = Invitation.playerKeyOf(options.invitation)
  return { bindPage, keys: { key: Invitation.clientKeysOf(playerKey).page, ownKey, playerKey } }
})

/** Parses the page's public URLs and the other origins that may connect or embed it. */
const originsOf = Effect.fnUntraced(function*(options: PageServerOptions) {
  const texts = [options.origin ?? [], options.originAliases ?? []].flat()
  const invalid = texts.find((text) => outsideOf(text) === null)
  if (invalid !== undefined) {
    return yield* because(
      "address",
      `${invalid} is not a valid page URL. Write one such as https://game.example/pong/.`
    )
  }
  const outside = texts.map((text) => outsideOf(text)!)
  const listed = (options.allowOrigins ?? []).map((text) => originOf(text) ?? "")
  if (listed.includes("")) {
    const wrong = options.allowOrigins![listed.indexOf("")]
    return yield* because("address", `${wrong} is not an origin. Write one such as https://game.example.`)
  }
  const embedProblem = Embedding.problemOf("allowEmbed", options.allowEmbed ?? [])
  if (embedProblem !== null) return yield* because("address", embedProblem)
  const isPublic = outside.length > 0 || listed.some(isRemoteOrigin)
  const isListed = otherOrigins(listed, options.app !== undefined)
  const ofCluster = new ClusterOrigins()
  return {
    outside,
    isPublic,
    allowsOther: (origin: string): boolean => isListed(origin) || ofCluster.has(origin),
    meet: (cluster: SeenCluster): void => ofCluster.meet(cluster)
  }
})

const operatorTokenOf = (
  { operatorToken }: PageServerOptions,
  key: string
): Effect.Effect<string | undefined, GatewayError> => {
  if (operatorToken === undefined) return Effect.succeed(undefined)
  const problem = operatorToken.toLowerCase() === key.toLowerCase()
    ? "is the same as the players' key, which is in every player's link. Choose a different token."
    : operatorTokenProblem(operatorToken)
  return problem === null ? Effect.succeed(operatorToken) : because("address", `The operator token ${problem}`)
}

const tokensOf = Effect.fnUntraced(function*(options: PageServerOptions, keys: Access["keys"]) {
  const operatorToken = yield* operatorTokenOf(options, keys.key)
  const problem = backendTokenProblem(options, keysOf(keys))
  if (problem !== null) return yield* because("address", `The backend token ${problem}`)
  return { backendToken: options.backendToken, operatorToken }
})

interface Access extends Pick<PageServerOptions, "backendToken" | "proxies" | "proxyHeader" | "proxyHops"> {
  readonly keys: Parameters<typeof keysOf>[0]
  readonly operatorToken: string | undefined
  readonly outside: ReadonlyArray<URL>
  readonly shutdown: PageShutdown
  readonly allowed: () => AllowLists
}

/** Checks each request and WebSocket upgrade, and passes it to the handlers once they are attached. */
const serverOf = Effect.fnUntraced(
  function*(
    { allowed, backendToken, keys, operatorToken, outside, proxies, proxyHeader, proxyHops, shutdown }: Access
  ) {
    const metrics = yield* GatewayMetrics.make
    let handlers: PageHandlers | null = null
    let refused = 0
    const isMounted = (yield* Mount) !== null

    const idle = yield* idleMax
    const warn = yield* Warnings.make
    const { isAllowed, makeGate, server, visitorOf } = LimitedServer.make((request, response) => {
      request.url = inside(request, outside)
      // Monitoring may use any host name: health checks are public, and a page that rebinds DNS does not know the token.
      const isMonitoring = healthCheckOf(request) !== null || hasOperatorToken(request.headers, operatorToken)
      if (!isMonitoring && !hasBearerToken(request.headers, backendToken) && !isOwnHost(request, allowed())) {
        return LimitedServer.refuse(response, 403, notServed)
      }
      if (shutdown.intercepts(request, response)) return
      if (handlers === null) return LimitedServer.refuse(response, 503, "The node is starting.")
      handlers.request(request, response)
    }, {
      name: "the page",
      idle,
      proxies,
      proxyHops,
      proxyHeader,
      isMounted,
      isTrusted: ({ headers }) => hasBearerToken(headers, backendToken),
      admitted: Turns.keep,
      tooMany,
      warn
    })
    server.on("upgrade", (request, socket, head) => {
      request.url = inside(request, outside)
      // The connections of a mount have not passed the gate.
      const refusal = isMounted && !isAllowed(request)
        ? [429, LimitedServer.tooManyRequests] as const
        : refusalOf(request, allowed(), ...keysOf(keys))
      if (refusal !== null || handlers === null) {
        refused++
        metrics.refused(1)
        const [status, reason] = refusal ?? [503, "the node is starting"]
        return refuseUpgrade(socket, `${status} Refused`, reason)
      }
      if (isMounted) Turns.keep(socket as Socket)
      handlers.upgrade(request, socket, head)
    })
    return {
      makeGate,
      server,
      visitorOf,
      attach: (attached: PageHandlers) =>
        Effect.acquireRelease(
          Effect.sync(() => {
            handlers = attached
          }),
          () =>
            Effect.sync(() => {
              handlers = null
            })
        ).pipe(Effect.zipRight(shutdown.onClose)),
      refused: Effect.sync(() => refused)
    }
  }
)

const make = (options: PageServerOptions) =>
  Effect.gen(function*() {
    let isShared = options.share ?? false
    const own = Networks.isLoopback(options.address) ? options.address : "127.0.0.1"
    // A shared page listens on all addresses, so that the local player can still use loopback.
    const host = isShared && !Networks.isLoopback(options.address) ? "0.0.0.0" : own
    const { bindPage, keys, keys: { key, ownKey } } = yield* addressOf(options)
    const tokens = yield* tokensOf(options, keys)
    let addresses: ReadonlyArray<string> = []
    const { allowsOther, isPublic, meet, outside } = yield* originsOf(options)
    let allowed: AllowLists = allowListsOf([], [])
    const isProxied = isPublic || Proxies.isConfigured(options)
    const { attach, makeGate, refused, server, visitorOf } = yield* serverOf({
      keys,
      ...tokens,
      outside,
      proxies: options.proxies,
      proxyHops: options.proxyHops,
      proxyHeader: options.proxyHeader,
      shutdown: makeShutdown(isProxied, options.stopDelayMs),
      allowed: () => allowed
    })
    const gate = makeGate()
    yield* closedWithScope(server, gate)
    const port = yield* bindPage(gate, host)
    /** The port for other machines. It differs from `port` if sharing was turned on after the start. */
    let portOutside = port
    const look = (): void => {
      if (isShared) addresses = Networks.addressesOf(options.address)
      const at = (port: number) => (address: string) => [Networks.inUrl(address), port] as const
      const places = [...[own, "localhost"].map(at(port)), ...addresses.map(at(portOutside))]
      allowed = { ...allowListsOf(places, outside), allowsOther }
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

    return PageServer.of({
      page: pageAt(port, ownKey)(own),
      get sharedPages() {
        return outside[0] === undefined ? addresses.map(pageAt(portOutside, key)) : [`${outside[0].href}#key=${key}`]
      },
      publicUrl: (headers) => publicUrlOf(headers, outside, (name) => `http://${name}/`),
      share,
      ...keys,
      ...tokens,
      isProxied,
      visitor: visitorOf,
      ...Tickets.make(),
      scene: options.scene ?? null,
      app: options.app,
      allowEmbed: options.allowEmbed,
      allowsOrigin: (origin) => isAllowedOrigin(origin, allowed),
      meet,
      webRoot: options.webRoot ?? PageFiles.built("index.html"),
      attach,
      refused
    })
  })

/** The app may be behind a proxy that it has not named. */
const mounted = Effect.fnUntraced(function*(options: PageServerOptions, mount: MountPoint) {
  const { keys } = yield* addressOf(options)
  const store = yield* PageStore
  // The port is the app's.
  if (store !== null && store.found.access?.ownKey !== keys.ownKey) {
    yield* store.save({ access: { key: keys.key, ownKey: keys.ownKey, port: 0, requestedPort: 0 } })
  }
  const tokens = yield* tokensOf(options, keys)
  const { allowsOther, meet, outside } = yield* originsOf(options)
  const allowed = (): AllowLists => ({ ...allowListsAt(mount, outside), allowsOther })
  const shutdown = makeShutdown(true, options.stopDelayMs)
  // The mount has removed the path already.
  const { attach, refused, server, visitorOf } = yield* serverOf({
    ...options,
    ...tokens,
    keys,
    outside: [],
    shutdown,
    allowed
  })
  yield* Effect.acquireRelease(Effect.sync(() => mount.target = server), () => Effect.sync(() => mount.target = null))
  const sharedPages = outside.slice(0, 1).map(({ href }) => `${href}#key=${keys.key}`)
  return PageServer.of({
    ...keys,
    ...tokens,
    ...Tickets.make(),
    page: `${mount.scheme}://localhost${mount.path}/#key=${keys.ownKey}`,
    sharedPages,
    publicUrl: (headers) => publicUrlOf(headers, outside, (name) => `${mount.scheme}://${name}${mount.path}/`),
    share: because("address", "This game runs inside an app, which decides where it listens."),
    isProxied: true,
    visitor: visitorOf,
    scene: null,
    allowsOrigin: (origin) => isAllowedOrigin(origin, allowed()),
    meet,
    webRoot: PageFiles.built("index.html"),
    attach,
    refused
  })
})

/**
 * Binds the page's port and provides `PageServer`, along with the `SharedPage` URL that is sent to peers. Fails with
 * `GatewayError` if the port cannot be bound or an option is invalid.
 *
 * @example
 * ```ts
 * const pageServer = PageServerHttp.layer({ address: "0.0.0.0", port: 8080, share: true })
 * ```
 */
export const layer = (options: PageServerOptions): Layer.Layer<PageServer | SharedPage, GatewayError> =>
  Layer.effect(SharedPage, Effect.map(PageServer, ({ sharedPages }) => sharedPages[0] ?? null)).pipe(
    Layer.provideMerge(
      Layer.scoped(
        PageServer,
        Effect.flatMap(Mount, (mount) => mount === null ? make(options) : mounted(options, mount))
      )
    )
  )
