/** The HTTP endpoints that let a page move here from another node. See `protocol/Moving`. */
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect, Option, type Schema } from "effect"
import { Luggage, luggageBytesMax, Ticket } from "../../protocol/Moving.ts"
import type { PageSocket } from "../../services/PageServer.ts"
import { isSecret } from "../http/RequestChecks.ts"
import { wrongKey } from "./PageAccess.ts"

const fresh = { "cache-control": "no-store" }

/** Decodes the JSON request body, or returns null if it is invalid or too large. */
const bodyOf = <A, I>(schema: Schema.Schema<A, I>) =>
  HttpServerRequest.schemaBodyJson(schema).pipe(
    HttpServerRequest.withMaxBodySize(Option.some(luggageBytesMax)),
    Effect.orElseSucceed(() => null)
  )

export const make = ({ collect, keep, key }: PageSocket) => ({
  /** Any origin may call this and read the response, because the body must contain the key. */
  move: Effect.gen(function*() {
    const luggage = yield* bodyOf(Luggage)
    if (luggage === null || !isSecret(luggage.key, key)) return wrongKey
    const headers = { ...fresh, "access-control-allow-origin": "*" }
    return HttpServerResponse.unsafeJson({ ticket: yield* keep(luggage) }, { headers })
  }),
  arrive: Effect.gen(function*() {
    const said = yield* bodyOf(Ticket)
    const luggage = said === null ? null : yield* collect(said.ticket)
    return luggage === null
      ? HttpServerResponse.text("This ticket has been used or has expired.\n", { status: 404, headers: fresh })
      : HttpServerResponse.unsafeJson(luggage, { headers: fresh })
  })
})
