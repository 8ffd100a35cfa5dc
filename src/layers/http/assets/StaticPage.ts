/** Serves a built page that needs no node, such as the lab. */
import * as NodeHttpServer from "@effect/platform-node/NodeHttpServer"
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect, type Scope } from "effect"
import { GatewayError } from "../../../services/http/PageServer.ts"
import { listen } from "../../network/links/LinkPlace.ts"
import { closedWithScope, urlOf } from "../../network/sockets/RequestChecks.ts"
import * as Warnings from "../../network/sockets/Warnings.ts"
import * as LimitedServer from "../LimitedServer.ts"
import * as PageFiles from "./PageFiles.ts"

/**
 * Serves `directory` until the scope closes, and returns the URL. `index` is the entry page within it. Port 0 picks a
 * free port. For a page that needs a query, `home` is where requests without one are redirected.
 */
export const serve = (
  directory: string | null,
  index: string,
  host: string,
  port: number,
  home: string | null = null
): Effect.Effect<string, GatewayError, Scope.Scope> =>
  Effect.gen(function*() {
    const files = PageFiles.make(directory, null)
    const answer = Effect.flatMap(HttpServerRequest.HttpServerRequest, ({ headers, url }) => {
      const { pathname: path, search } = urlOf({ url })
      if (home !== null && search === "" && (path.endsWith("/") || path === `/${index}`)) {
        return Effect.succeed(HttpServerResponse.redirect(`/${home}`))
      }
      return files.client(path.endsWith("/") ? index : path.slice(1), headers)
    })
    const handler = yield* NodeHttpServer.makeHandler(answer)
    const { makeGate, server } = LimitedServer.make(handler, { name: "the page", warn: yield* Warnings.make })
    const gate = makeGate()
    yield* closedWithScope(server, gate)
    const bound = yield* Effect.mapError(
      listen(gate, host, port),
      ({ message }) =>
        new GatewayError({ reason: "port", detail: `Cannot serve the page on ${host}:${port}: ${message}.` })
    )
    return `http://${host}:${bound}/`
  })
