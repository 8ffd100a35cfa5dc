/** The HTTP endpoints that let a page move here from another node. See `protocol/Moving`. */
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect, Option, type Schema } from "effect"
import { PageSession, sessionBytesMax, Ticket } from "../../protocol/Moving.ts"
import type { PageSocket } from "../../services/http/PageServer.ts"
import { isSecret } from "../http/RequestChecks.ts"
import { wrongKey } from "./PageAccess.ts"

const fresh = { "cache-control": "no-store" }

/** Decodes the JSON request body, or returns null if it is invalid or too large. */
const bodyOf = <A, I>(schema: Schema.Schema<A, I>) =>
  HttpServerRequest.schemaBodyJson(schema).pipe(
    HttpServerRequest.withMaxBodySize(Option.some(sessionBytesMax)),
    Effect.orElseSucceed(() => null)
  )

export const make = ({ collect, keep, key }: PageSocket) => ({
  /** Any origin may call this and read the response, because the body must contain the key. */
  move: Effect.gen(function*() {
    const session = yield* bodyOf(PageSession)
    if (session === null || !isSecret(session.key, key)) return wrongKey
    const headers = { ...fresh, "access-control-allow-origin": "*" }
    return HttpServerResponse.unsafeJson({ ticket: yield* keep(session) }, { headers })
  }),
  arrive: Effect.gen(function*() {
    const request = yield* bodyOf(Ticket)
    const session = request === null ? null : yield* collect(request.ticket)
    return session === null
      ? HttpServerResponse.text("This ticket has been used or has expired.\n", { status: 404, headers: fresh })
      : HttpServerResponse.unsafeJson(session, { headers: fresh })
  })
})
