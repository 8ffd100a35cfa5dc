/** The HTTP endpoint that changes a cluster's voters. `/api/status` lists them. */
import { HttpRouter, HttpServerRequest } from "@effect/platform"
import { Effect, Schema } from "effect"
import { VoterChange } from "../../protocol/Voters.ts"
import type { PageSocket } from "../../services/PageServer.ts"
import { KnownVoters } from "../cluster/voters/KnownVoters.ts"
import { decidedHere } from "../screens/PageOperations.ts"

const requested = Effect.flatMap(
  HttpRouter.params,
  ({ change }) =>
    Effect.flatMap(
      HttpServerRequest.ParsedSearchParams,
      (query) => Schema.decodeUnknown(VoterChange)({ ...query, _tag: change })
    )
).pipe(
  Effect.orElseFail(() => ({ detail: "Send add?runner=NAME, remove?voter=NAME or replace?voter=NAME&by=NAME." }))
)

export const make = (socket: PageSocket) =>
  Effect.map(KnownVoters, (known) =>
    HttpRouter.post(
      HttpRouter.empty,
      "/api/voters/:change",
      decidedHere(socket)(Effect.flatMap(requested, (change) => known.change(change)))
    ))
