/** What the plugin serves on the dev server's port. */
import type { IncomingMessage, Server } from "node:http"
import type { ViteDevServer } from "vite"
import { isLocalUser, isSameOrigin } from "../../layers/network/sockets/RequestChecks.ts"
import { routesPath } from "../../protocol/RoutesPath.ts"
import * as BackendProxy from "./BackendProxy.ts"
import type { DevSession } from "./DevSession.ts"
import * as Guests from "./Guests.ts"
import * as Inspector from "./Inspector.ts"

/** Where `connect` finds the nodes. */
export const listPath = "/@hostless/nodes"

/** A server in middleware mode outlives Vite's restarts, so each one replaces the listener. */
const upgradeKey = Symbol.for("hostless/guests")

export const add = (
  server: ViteDevServer,
  sessionFor: (request: IncomingMessage) => DevSession,
  hasBackend: boolean,
  hasServerFile: boolean
): void => {
  const { middlewares, printUrls } = server
  const targets: Guests.Targets = (request) => sessionFor(request).cluster.details
  const upgrade = Guests.upgrade(targets)

  const urlsFor = async (request: IncomingMessage): Promise<ReadonlyArray<string>> => {
    if (!isSameOrigin(request.headers)) return []
    const nodes = await sessionFor(request).nodes()
    // These contain the owner's keys.
    if (isLocalUser(request)) return nodes.map(({ url }) => url)
    const listener: Server & { [upgradeKey]?: typeof upgrade } = server.httpServer ?? Object(request.socket).server
    listener.off("upgrade", listener[upgradeKey] ?? upgrade).on("upgrade", upgrade)
    listener[upgradeKey] = upgrade
    return targets(request).map(Guests.urlAt)
  }

  middlewares.use(listPath, (request, response, next) =>
    void urlsFor(request).then((urls) => {
      response.writeHead(200, { "content-type": "application/json", "cache-control": "no-store" })
      response.end(JSON.stringify(urls))
    }, next))
  if (hasBackend) middlewares.use(BackendProxy.path, BackendProxy.make((request) => sessionFor(request).nodes()))
  if (hasServerFile) {
    middlewares.use(routesPath, BackendProxy.make((request) => sessionFor(request).nodes(), routesPath))
  }
  middlewares.use(Guests.path, Guests.make(targets))
  middlewares.use(Inspector.path, Inspector.make(server, sessionFor))
  server.printUrls = () => {
    printUrls()
    Inspector.printUrls(server).catch(({ message }: Error) => server.config.logger.error(`[hostless] ${message}`))
  }
}
