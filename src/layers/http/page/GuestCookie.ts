/**
 * Keeps a copy of a guest's secret in a cookie, because Safari deletes what a script has stored after a week without a visit.
 *
 * The cookie admits nobody. Its only use is that a page can ask for it back here, and each origin has a cookie of its own. So
 * neither another site nor a neighbour on the same one learns the secret.
 */
import * as HttpRouter from "@effect/platform/HttpRouter"
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect, Option } from "effect"
import { digest } from "../../../core/room/SeatTokens.ts"
import { Guests, Players } from "../../../services/clients/Players.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import type { PageSocket } from "../../../services/http/PageServer.ts"
import { isSameOrigin } from "../../network/sockets/RequestChecks.ts"

/** The most that browsers allow. Each day's first visit renews it. */
const lastsSeconds = 400 * 24 * 3_600

const isSecret = (text: string | undefined): text is string => /^[0-9a-f]{32}$/.test(text ?? "")

/** `POST /api/guest` takes the page's secret, and returns the one that the page is to use. */
export const routerOf = Effect.fnUntraced(function*(socket: PageSocket) {
  const players = yield* Players
  if (players === null || (yield* Guests) === null) return HttpRouter.empty
  const { name: game } = yield* CurrentGame

  const answer = Effect.gen(function*() {
    const { cookies, headers, text } = yield* HttpServerRequest.HttpServerRequest
    const { origin = "null" } = headers
    const isOwnPage = isSameOrigin(headers)
    const fresh = { "cache-control": "no-store", vary: "origin" }
    if (origin === "null" || !(isOwnPage || socket.allowsOrigin?.(origin) === true)) {
      return HttpServerResponse.text("This origin may not connect.\n", { status: 403, headers: fresh })
    }
    const shared = { ...fresh, "access-control-allow-origin": origin, "access-control-allow-credentials": "true" }
    const given = yield* text.pipe(HttpServerRequest.withMaxBodySize(Option.some(64)), Effect.orElseSucceed(() => ""))
    if (!isSecret(given)) {
      return HttpServerResponse.text("The body must be a guest's secret.\n", { status: 400, headers: shared })
    }
    // The prefix keeps other hosts of the site from planting a guest. A server's own page keeps its cookie on another port.
    const isSecure = origin.startsWith("https:")
    const name = `${isSecure ? "__Host-" : ""}hostless-guest-${
      digest(`${game} ${isOwnPage ? "" : origin}`).slice(0, 16)
    }`
    const kept = cookies[name]
    // A page that has lost its storage comes with a new secret.
    const hasPlayed = isSecret(kept) && kept !== given
      ? yield* Effect.option(players.hasPlayed(given))
      : Option.some(true)
    if (Option.isNone(hasPlayed)) return HttpServerResponse.empty({ status: 503, headers: shared })
    const secret = hasPlayed.value ? given : kept
    const cookie = `${name}=${secret}; Max-Age=${lastsSeconds}; Path=/; HttpOnly; SameSite=Strict${
      isSecure ? "; Secure" : ""
    }`
    return HttpServerResponse.unsafeJson({ secret }, { headers: { ...shared, "set-cookie": cookie } })
  })
  return HttpRouter.post(HttpRouter.empty, "/api/guest", answer)
})
