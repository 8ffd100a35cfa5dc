/** Tries every operator's route from this machine, without a key and with the players' key. */
import { Effect } from "effect"
import { keyOf } from "../../clients/sessions/sessionClient.ts"
import { get, house } from "./gatewayHouse.ts"

const routes = [
  "GET /api/status",
  "GET /metrics",
  "GET /api/rooms",
  "GET /api/members",
  "POST /api/rooms",
  "DELETE /api/rooms/main",
  "POST /api/drain",
  "POST /api/share",
  "POST /api/recover",
  "POST /api/moderate",
  "POST /api/members/lock",
  "POST /api/members/unlock",
  "POST /api/members/remove",
  "POST /api/voters/found",
  "POST /api/voters/add"
]

/** The first request that was not refused with the right advice, or null. */
export const administer = (): Promise<string | null> =>
  Effect.gen(function*() {
    const { gateway, port } = yield* house()
    const callers = { "a local user": {}, "a player": { "hostless-key": keyOf(gateway.playersPage) } }
    for (const [caller, headers] of Object.entries(callers)) {
      for (const route of routes) {
        const [method, path = ""] = route.split(" ")
        const { body, status } = yield* get(port, path, { host: `127.0.0.1:${port}`, ...headers }, method)
        const isRefused = (status === 401 || status === 403) && body.includes("operator token")
        if (!isRefused) return `admitted: ${caller} got ${status} for ${route}`
      }
    }
    return null
  }).pipe(Effect.scoped, Effect.runPromise)
