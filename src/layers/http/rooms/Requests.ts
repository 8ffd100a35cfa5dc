/** The requests of a backend's calls. The same schemas check a call in the process and describe the HTTP API. */
import { Effect, Schema } from "effect"
import { Account } from "../../../protocol/Account.ts"
import { seatsMax } from "../../../protocol/Event.ts"
import { Profile, readable, RoomId } from "../../../protocol/Ids.ts"
import { RoomStatus } from "../../../protocol/Listing.ts"
import { RoomOptions } from "../../../protocol/Match.ts"
import { ChangeKey, PlayerRef } from "../../../protocol/RoomChange.ts"
import { isShowing, roomIdOf } from "../../../protocol/RoomName.ts"
import { schemaProblem } from "../../../protocol/SchemaProblem.ts"
import type { CallName, Request } from "../../../services/backend/CallArguments.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"

const { optional } = Schema
const perSeat = <A, I>(item: Schema.Schema<A, I>) => Schema.Array(item).pipe(Schema.maxItems(seatsMax))

/** MessagePack would change other text on its way to the host, so that two different keys could become one. */
const stable = (text: Schema.Schema<string>): Schema.Schema<string> =>
  text.pipe(Schema.filter((one) => !/^\ufeff|\p{Surrogate}/u.test(one) || "is not well-formed Unicode"))

const id = Schema.String
const account = stable(Account.fields.id)
const key = stable(ChangeKey)
const flag = optional(Schema.Boolean)

/** The pattern of `Profile` stays out of the OpenAPI document, because other languages cannot parse it. */
const playerName = Schema.String.pipe(
  Schema.filter(Schema.is(Profile.fields.name), { description: "1 to 24 printable characters" })
)

export const GameValue = Schema.Unknown.annotations({
  identifier: "GameValue",
  description: "A value of the game's own"
})

export const requests = {
  create: Schema.Struct({
    id: optional(id),
    options: optional(RoomOptions),
    seats: perSeat(Schema.Struct({ account, name: optional(playerName), data: optional(GameValue) })),
    open: flag,
    watchable: flag,
    start: flag
  }),
  list: Schema.Struct({
    account: optional(account),
    status: optional(RoomStatus),
    limit: optional(Schema.Int.pipe(Schema.between(1, 1_000))),
    after: optional(id)
  }),
  read: Schema.Struct({ id, player: optional(PlayerRef) }),
  send: Schema.Struct({ id, command: GameValue, key }),
  remove: Schema.Struct({ id, player: PlayerRef }),
  end: Schema.Struct({
    id,
    winner: optional(Schema.NullOr(PlayerRef)),
    voided: optional(Schema.Boolean),
    scores: optional(perSeat(Schema.Struct({ player: PlayerRef, score: Schema.JsonNumber }))),
    key: optional(key)
  }),
  delete: Schema.Struct({ id }),
  resume: Schema.Struct({ id, state: optional(GameValue), key: optional(key) }),
  export: Schema.Struct({ id }),
  import: Schema.Struct({ file: Schema.String, id: optional(id) }),
  recordings: Schema.Struct({ id: optional(id), after: optional(id) }),
  recording: Schema.Struct({ id, key: optional(key) }),
  erase: Schema.Struct({ account, dryRun: flag, force: flag })
}

export type RequestOf<Name extends CallName> = typeof requests[Name]["Type"]

export const invalid = (field: string, problem: string): RoomsError =>
  new RoomsError({ reason: "invalid", field, detail: readable(`${field}: ${problem}`) })

/** Unknown fields are errors, because a misspelt `dryRun` must not delete anything. */
export const validateBy = (schema: Schema.Schema.AnyNoContext, request: Request): Effect.Effect<void, RoomsError> => {
  const problem = schemaProblem(schema, request, true)
  if (problem === null) return Effect.void
  const [, field = "request", rest = problem] = /^(.+?): (.*)$/s.exec(problem) ?? []
  return invalid(field, rest)
}

export const validate = (name: CallName, request: Request): Effect.Effect<void, RoomsError> =>
  validateBy(requests[name], request)

const isName = Schema.is(RoomId)

/** A name that `list` has returned is taken as it is, even if `roomIdOf` would spell it differently. */
export const roomOf = (text: string, field: string = "id"): Effect.Effect<RoomId, RoomsError> => {
  const room = isName(text) && !isShowing(text) && text === text.toLowerCase() ? text : roomIdOf(text)
  return room === null ? invalid(field, "Expected a UUID, or a name of 1 to 32 characters") : Effect.succeed(room)
}
