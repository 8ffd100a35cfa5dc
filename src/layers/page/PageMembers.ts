/** The HTTP endpoints that list the members of a private cluster, lock it and remove members. */
import * as HttpRouter from "@effect/platform/HttpRouter"
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect } from "effect"
import type { PageSocket } from "../../services/http/PageServer.ts"
import { ClusterMembers } from "../../services/network/ClusterMembers.ts"
import { urlOf } from "../http/RequestChecks.ts"
import { decidedHere, fresh } from "./PageOperations.ts"

const noModerator = "Runners and gateways have no moderator. To keep a machine out, give the others a new invitation."

/** The query's `member`. */
const named = Effect.map(
  HttpServerRequest.HttpServerRequest,
  (request) => urlOf(request).searchParams.get("member") ?? ""
)

export const make = Effect.fnUntraced(function*(socket: PageSocket) {
  const members = Effect.orElseFail(yield* Effect.serviceOption(ClusterMembers), () => ({ detail: noModerator }))
  const list = Effect.flatMap(members, ({ list }) => list)
  const decided = decidedHere(socket)
  return HttpRouter.empty.pipe(
    HttpRouter.get("/api/members", decided(Effect.map(list, (body) => HttpServerResponse.unsafeJson(body, fresh)))),
    HttpRouter.post("/api/members/lock", decided(Effect.flatMap(members, ({ lock }) => lock))),
    HttpRouter.post("/api/members/unlock", decided(Effect.flatMap(members, ({ unlock }) => unlock))),
    HttpRouter.post(
      "/api/members/remove",
      decided(Effect.flatMap(members, ({ remove }) => Effect.flatMap(named, remove)))
    )
  )
})
