/** Serves the backend's routes on the dev server's port, because the nodes' ports change at every restart. */
import type { IncomingMessage, RequestListener, ServerResponse } from "node:http"
import { pipeline } from "node:stream"
import { refuse } from "../../layers/http/LimitedServer.ts"
import { httpRequest } from "../../layers/network/sockets/Guarded.ts"
import { hostOf, urlOf } from "../../layers/network/sockets/RequestChecks.ts"
import { devOriginHeader } from "../../protocol/RoutesPath.ts"
import type { DevNode } from "./DevCluster.ts"

export const path = "/api/backend"

/** Leaves out the headers of one connection. With HTTPS, the dev server may speak HTTP/2. */
const endToEnd = ({ headers }: IncomingMessage): IncomingMessage["headers"] =>
  Object.fromEntries(
    Object.entries(headers).filter(([name]) => !/^(?::.*|connection|keep-alive|transfer-encoding|upgrade)$/.test(name))
  )

const noNode = "No node answers. See Vite's terminal."

/** With `via`, the node never takes the caller for a page on this machine. It does not know the dev server's origins. */
export const headersFor = ({ host }: URL, request: IncomingMessage): IncomingMessage["headers"] => {
  const { origin: _, ...headers } = endToEnd(request)
  const scheme = "encrypted" in request.socket ? "https" : "http"
  return { ...headers, host, via: "1.1 vite", [devOriginHeader]: `${scheme}://${hostOf(request.headers)}` }
}

export const forward = (target: URL, request: IncomingMessage, response: ServerResponse): void => {
  // The caller may have left while the node was starting.
  if (request.socket.destroyed) return
  const fail = (): void => response.headersSent ? void response.destroy() : refuse(response, 503, noNode)
  const { method } = request
  const forwarded = httpRequest(target.href, { method, headers: headersFor(target, request), agent: false })
  forwarded.on("error", fail).once("response", (answer) => {
    response.writeHead(answer.statusCode!, endToEnd(answer)).flushHeaders()
    pipeline(answer, response, () => {})
  })
  response.once("close", () => forwarded.destroy())
  // Without a length, Node frames no body of a GET or DELETE, so the node could read it as a second request.
  if (["POST", "PUT", "PATCH"].includes(method!) || "content-length" in request.headers) request.pipe(forwarded)
  else forwarded.end()
}

/** A middleware for `prefix`. The node checks the token. */
export const make =
  (nodesFor: (request: IncomingMessage) => Promise<ReadonlyArray<DevNode>>, prefix = path): RequestListener =>
  (request, response) =>
    void nodesFor(request).then(([node]) => {
      const { pathname, search } = urlOf(request)
      if (node === undefined) refuse(response, 503, noNode)
      else forward(new URL(prefix + pathname + search, node.url), request, response)
    })
