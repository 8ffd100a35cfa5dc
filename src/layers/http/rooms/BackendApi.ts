/** The HTTP API of `Rooms`. Every call is a POST with a JSON body, which keeps account ids out of proxies' access logs. */
import * as HttpApi from "@effect/platform/HttpApi"
import * as HttpApiEndpoint from "@effect/platform/HttpApiEndpoint"
import * as HttpApiGroup from "@effect/platform/HttpApiGroup"
import * as HttpApiMiddleware from "@effect/platform/HttpApiMiddleware"
import * as HttpApiSchema from "@effect/platform/HttpApiSchema"
import * as HttpApiSecurity from "@effect/platform/HttpApiSecurity"
import * as OpenApi from "@effect/platform/OpenApi"
import { Schema } from "effect"
import { Inspection, InspectRequest } from "../../../protocol/Inspection.ts"
import { RoomStatus } from "../../../protocol/Listing.ts"
import { RoomOptions, Stage } from "../../../protocol/Match.ts"
import { optional } from "../../../protocol/Optional.ts"
import { RecordedFailure } from "../../../protocol/Recording.ts"
import { Exit } from "../../../protocol/Results.ts"
import type { CallName } from "../../../services/backend/CallArguments.ts"
import type * as Calls from "../../../services/clients/BackendCalls.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import { httpStatuses } from "./HttpStatuses.ts"
import { GameValue, requests } from "./Requests.ts"

const { Int, NullOr, Struct } = Schema
const Text = Schema.String
const List = Schema.Array

const named = <A, I>(identifier: string, schema: Schema.Schema<A, I>): Schema.Schema<A, I> =>
  schema.annotations({ identifier })

const info = {
  id: Text,
  room: Text,
  status: RoomStatus,
  stage: NullOr(Stage),
  deadlineAtMs: NullOr(Int),
  players: List(Struct({ seat: Int, name: Text, account: NullOr(Text), summary: optional(GameValue) }))
}

const Changed: Schema.Schema<Calls.RoomChanged> = named("RoomChanged", Struct({ id: Text, isRepeat: Schema.Boolean }))
const Deleted: Schema.Schema<Calls.RoomDeleted> = named("RoomDeleted", Struct({ id: Text, existed: Schema.Boolean }))
const Page: Schema.Schema<Calls.RoomPage> = named("RoomPage", Struct({ rooms: List(Struct(info)), next: NullOr(Text) }))

const Result = named(
  "Result",
  Struct({
    winner: NullOr(Int),
    winners: List(Int),
    data: optional(GameValue),
    rated: Schema.Boolean,
    voided: Schema.Boolean,
    players: List(Struct({
      seat: Int,
      id: optional(NullOr(Text)),
      name: Text,
      bot: Schema.Boolean,
      team: optional(Int),
      place: Int,
      score: NullOr(Schema.JsonNumber),
      exit: NullOr(Exit),
      left: Schema.Boolean,
      ratingChange: NullOr(Int)
    }))
  })
)

const Details: Schema.Schema<Calls.RoomDetails> = named(
  "RoomDetails",
  Struct({
    ...info,
    seq: Int,
    options: NullOr(RoomOptions),
    state: GameValue,
    winner: NullOr(Int),
    winners: optional(List(Int)),
    data: optional(GameValue),
    result: NullOr(Result),
    effects: List(Struct({ key: Text, effect: optional(GameValue), result: optional(GameValue) })),
    suspended: NullOr(Struct({ rule: Text, atMs: Int }))
  })
)

const View: Schema.Schema<Calls.PlayerView> = named(
  "PlayerView",
  Struct({ id: Text, seq: Int, seat: Int, view: GameValue, privateView: GameValue })
)

const Erasure: Schema.Schema<Calls.Erasure> = named(
  "Erasure",
  Struct({
    rooms: List(Struct({
      id: Text,
      status: Schema.Literal(...RoomStatus.literals, "ended"),
      isKept: Schema.optionalWith(Schema.Literal(true), { exact: true }),
      needsForce: List(Schema.Literal("other-players", "waiting-effects", "unreadable"))
    })),
    isPlayer: Schema.optionalWith(Schema.Literal(true), { exact: true }),
    goneAtMs: NullOr(Int),
    outOfReach: List(Text)
  })
)

const Recordings: Schema.Schema<Calls.RecordingList> = named(
  "RecordingList",
  Struct({
    recordings: List(
      Struct({
        key: Text,
        id: Text,
        ...RecordedFailure.omit("event").fields,
        atMs: Int,
        count: Int,
        alsoIn: Schema.optionalWith(List(Text), { exact: true })
      })
    ),
    next: Schema.optionalWith(Text, { exact: true })
  })
)

const failure = (status: number) =>
  Struct(RoomsError.fields).annotations(HttpApiSchema.annotations({ identifier: "RoomsError", status }))

class BackendToken extends HttpApiMiddleware.Tag<BackendToken>()("hostless/BackendToken", {
  security: { backendToken: HttpApiSecurity.bearer }
}) {}

const endpoint = <Name extends CallName, A>(name: Name, result: Schema.Schema<A>, summary: string) =>
  HttpApiEndpoint.post(name, `/api/backend/${name}`)
    .setPayload(requests[name] as Schema.Schema.AnyNoContext)
    .addSuccess(result)
    .annotate(OpenApi.Summary, summary)

const inspect = HttpApiEndpoint.post("inspect", "/api/backend/inspect")
  .setPayload(InspectRequest)
  .addSuccess(Inspection)
  .annotate(OpenApi.Summary, "Lists a room's recent events, and shows its state and views after one of them.")

export const calls = HttpApiGroup.make("rooms", { topLevel: true })
  .add(endpoint("create", Changed, "Creates an unlisted room with seats for accounts. Its id is a UUID."))
  .add(endpoint("list", Page, "Lists one page of rooms. Pass its next as after to get the following page."))
  .add(endpoint("read", Schema.Union(Details, View), "Reads the whole state, or one player's view."))
  .add(endpoint("send", Changed, "Passes a command to the game's onCommand, once for each key."))
  .add(endpoint("remove", Changed, "Removes a player, who is given as a seat's number or an account's id."))
  .add(endpoint("end", Changed, "Ends the match with a result."))
  .add(endpoint("delete", Deleted, "Deletes a room for good, with its logs, replays and copies."))
  .add(endpoint("resume", Changed, "Retries a suspended room or restores an expired one, optionally with a new state."))
  .add(endpoint("export", Struct({ file: Text }), "Returns a room as the text of a file."))
  .add(endpoint("import", Changed, "Creates a room from an exported file."))
  .add(endpoint("erase", Erasure, "Deletes an account's rooms, or removes it from them with onErase."))
  .add(endpoint("recordings", Recordings, "Lists the failures of rules that have a recording, newest first."))
  .add(
    endpoint("recording", Struct({ file: Text }), "Returns a failure, or a room's recent play, as the text of a file.")
  )
  .add(inspect)
  .middleware(BackendToken)

const withoutErrors = HttpApi.make("hostless").add(calls).annotateContext(
  OpenApi.annotations({ title: "hostless backend API", version: "1" })
)

export const api = [...new Set(Object.values(httpStatuses))].reduce(
  (sum, status) => sum.addError(failure(status)),
  withoutErrors.addError(failure(413))
)

export const openApi = (): OpenApi.OpenAPISpec => OpenApi.fromApi(api)
