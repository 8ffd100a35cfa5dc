/** Serves the backend's routes on the dev server's port, because the nodes' ports change at every restart. */
import type { IncomingMessage, RequestListener } from "node:http"
import { pipeline } from "node:stream"
import { refuse } from "../layers/http/LimitedServer.ts"
import { urlOf } from "../layers/http/RequestChecks.ts"
import { httpRequest } from "../layers/sockets/Guarded.ts"
import type { DevNode } from "./DevCluster.ts"

export const path = "/api/backend"

/** Leaves out the headers of one connection. With HTTPS, the dev server may speak HTTP/2. */
const endToEnd = ({ headers }: IncomingMessage): IncomingMessage["headers"] =>
  Object.fromEntries(
    Object.entries(headers).filter(([name]) => !/^(?::.*|connection|keep-alive|transfer-encoding|upgrade)$/.test(name))
  )

/** A middleware for `path`. The node checks the token. */
export const make =
  (nodesFor: (request: IncomingMessage) => Promise<ReadonlyArray<DevNode>>): RequestListener => (request, response) =>
    void nodesFor(request).then(([node]) => {
      const fail = (): void =>
        response.headersSent ? void response.destroy() : refuse(response, 503, "No node answers. See Vite's terminal.")
      if (node === undefined) return fail()
      const [{ host, origin }, { pathname, search }] = [new URL(node.url), urlOf(request)]
      // The node must not take the caller for a local user.
      const headers = { ...endToEnd(request), host, via: "1.1 vite" }
      const forwarded = httpRequest(origin + path + pathname + search, {
        method: request.method,
        headers,
        agent: false
      })
      forwarded.on("error", fail).once("response", (answer) => {
        pipeline(answer, response.writeHead(answer.statusCode!, endToEnd(answer)), () => {})
      })
      response.once("close", () => forwarded.destroy())
      request.pipe(forwarded)
    })
