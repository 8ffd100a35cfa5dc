/** Issues TURN credentials that expire, in the form of the TURN REST API, which is coturn's `use-auth-secret`. */
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Clock, Effect, Redacted } from "effect"
import { createHmac, randomUUID } from "node:crypto"

export interface Turn {
  /** The TURN server's URLs, such as `turn:game.example:3478`. */
  readonly urls: ReadonlyArray<string>
  /** Its `static-auth-secret`. */
  readonly secret: Redacted.Redacted
}

/** A connection keeps the credentials that it started with, so they must outlast an evening. */
const ttlSeconds = 12 * 3_600

/** The game's files may be hosted on another origin. */
const headers = { "cache-control": "no-store", "access-control-allow-origin": "*" }

const noTurn = HttpServerResponse.text("This meeting server has no TURN server. Start it with --turn.\n", {
  status: 404,
  headers
})

export const answer = (turn: Turn | undefined): Effect.Effect<HttpServerResponse.HttpServerResponse> =>
  turn === undefined ? Effect.succeed(noTurn) : Effect.map(Clock.currentTimeMillis, (nowMs) => {
    const username = `${Math.floor(nowMs / 1_000) + ttlSeconds}:${randomUUID()}`
    const password = createHmac("sha1", Redacted.value(turn.secret)).update(username).digest("base64")
    return HttpServerResponse.unsafeJson({ username, password, ttl: ttlSeconds, uris: turn.urls }, { headers })
  })
