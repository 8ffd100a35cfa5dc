/**
 * The demo's control server. Its URL contains a secret, and it answers no web page except those of the demo's own nodes,
 * so nothing else that is open in the browser can press the button.
 */
import * as NodeHttpServer from "@effect/platform-node/NodeHttpServer"
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect, type Scope } from "effect"
import { randomBytes } from "node:crypto"
import { listen } from "../../../layers/network/links/LinkPlace.ts"
import * as Guarded from "../../../layers/network/sockets/Guarded.ts"
import { closedWithScope, isSecret, urlOf } from "../../../layers/network/sockets/RequestChecks.ts"
import type { DemoState } from "../../../protocol/FailoverDemo.ts"
import { GatewayError } from "../../../services/http/PageServer.ts"

export interface Controls {
  /** The pages of the running nodes, with their keys. A visitor is sent to the first. */
  readonly pages: Effect.Effect<ReadonlyArray<string>>
  /** Whether this is the origin of a running node's page. */
  readonly isOwnOrigin: (origin: string) => boolean
  readonly state: Effect.Effect<DemoState>
  /** Returns once the failover has been measured. Does nothing during another crash. */
  readonly crash: Effect.Effect<void>
}

const headers = { "cache-control": "no-store", "referrer-policy": "no-referrer" }

const refusal = (status: number, text: string): HttpServerResponse.HttpServerResponse =>
  HttpServerResponse.text(`${text}\n`, { status, headers })

/** Serves until the scope closes, and returns the URL that opens the demo. Port 0 picks any free port. */
export const serve = Effect.fnUntraced(function*(
  controls: Controls,
  address: string,
  port: number
): Effect.fn.Return<string, GatewayError, Scope.Scope> {
  const secret = randomBytes(16).toString("hex")
  let host = ""
  const url = (): string => `http://${host}/${secret}/`

  const answer = Effect.gen(function*() {
    const request = yield* HttpServerRequest.HttpServerRequest
    const { origin } = request.headers
    const [, given = "", ...path] = urlOf(request).pathname.split("/")
    if (request.headers["host"] !== host || !isSecret(given, secret)) {
      return refusal(404, "Open the full address that \"hostless demo failover\" printed.")
    }
    if (origin !== undefined && !controls.isOwnOrigin(origin)) {
      return refusal(403, "Only the demo's own page may control the demo.")
    }
    const route = `${request.method} /${path.join("/")}`
    if (route === "GET /") {
      const [page] = yield* controls.pages
      return page === undefined
        ? refusal(503, "The demo's nodes are restarting. Reload this page in a moment.")
        : HttpServerResponse.redirect(`${page}&${new URLSearchParams({ demo: url() })}`, { status: 303, headers })
    }
    if (route === "POST /crash") yield* controls.crash
    else if (route !== "GET /state") return refusal(404, "Not found.")
    return HttpServerResponse.unsafeJson(yield* controls.state, {
      headers: { ...headers, ...(origin !== undefined && { "access-control-allow-origin": origin }) }
    })
  })

  const server = Guarded.httpServer(yield* NodeHttpServer.makeHandler(answer))
  yield* closedWithScope(server)
  const bound = yield* Effect.mapError(
    listen(server, address, port),
    ({ message }) => new GatewayError({ reason: "port", detail: `Cannot listen on ${address}:${port}: ${message}.` })
  )
  host = new URL(`http://${address}:${bound}`).host
  return url()
})
