/**
 * The session in plain JSON, for players in other languages. docs/json-session.md specifies it, and the JSON Schemas beside
 * that page are generated from these. A released version only ever gains optional fields and new messages.
 */
import { Schema } from "effect"
import { actionsPerBatchMax, Seen } from "./Action.ts"
import { Clock, Count, Epoch, RoomId, Seq } from "./Ids.ts"
import { tokenLengthMax } from "./Limits.ts"
import { RoomOptions, Stage } from "./Match.ts"
import { optional } from "./Optional.ts"
import { Exit } from "./Results.ts"
import { Grant } from "./SeatTokens.ts"
import { BotLevel } from "./SessionRequests.ts"
import { StoredPosition } from "./StoredPosition.ts"

export const jsonSessionVersion = 1

const message = <Type extends string, Fields extends Schema.Struct.Fields>(
  type: Type,
  description: string,
  fields: Fields
) => Schema.Struct({ type: Schema.Literal(type), ...fields }).annotations({ title: type, description })

const Secret = Schema.String.pipe(
  Schema.pattern(/^[0-9a-f]{32}$/, { description: "32 random lowercase hexadecimal digits" })
)
const Token = Schema.String.pipe(Schema.maxLength(tokenLengthMax))
const Seats = Schema.Array(Schema.Int)
/** A game's own value, which may be null but not missing. */
const Value = Schema.declare((value): value is unknown => value !== undefined, {
  message: () => "is missing",
  jsonSchema: { type: ["null", "boolean", "number", "string", "array", "object"] }
})

// ------------------------------------------------------------------ from the client

const Join = message("join", "Enters a room. It is the first message, and comes once per connection.", {
  seatToken: Secret,
  clientId: Secret,
  name: optional(Schema.String),
  color: optional(Schema.String.pipe(Schema.pattern(/^#[0-9a-fA-F]{6}$/))),
  room: optional(Schema.String),
  create: optional(Schema.Boolean),
  code: optional(Schema.String),
  unlisted: optional(Schema.Boolean),
  quickMatch: optional(Schema.Boolean),
  options: optional(RoomOptions),
  playerOptions: optional(RoomOptions),
  spectate: optional(Schema.Boolean),
  token: optional(Token),
  gameVersion: optional(Schema.Int),
  patches: optional(Schema.Boolean),
  resume: optional(Schema.Struct({ ticket: Schema.String, seq: Seq, tick: Clock }))
})
export type Join = typeof Join.Type

const Actions = message("actions", "A batch of actions. Send the next one only after its results.", {
  number: Count.pipe(Schema.positive()),
  since: Seq,
  seen: optional(Seen),
  actions: Schema.Array(Value).pipe(Schema.minItems(1), Schema.maxItems(actionsPerBatchMax))
})
export type Actions = typeof Actions.Type

export const JsonRequest = Schema.Union(
  Join,
  Actions,
  message("input", "Replaces the player's held input.", { input: Value }),
  message("ready", "Sets whether the player wants the next match to begin.", {
    ready: Schema.Boolean,
    options: optional(RoomOptions)
  }),
  message("add-bot", "Asks for a bot.", { level: optional(BotLevel) }),
  message("token", "Replaces the account's token before it expires.", { token: Token }),
  message("leave", "Gives up the seat and ends the session.", {}),
  message("ping", "Asks for a pong.", {})
)
export type JsonRequest = typeof JsonRequest.Type

// ------------------------------------------------------------------ from the server

const State = Schema.Struct({
  room: Schema.String,
  code: Schema.NullOr(Schema.String),
  seat: Schema.NullOr(Schema.Int),
  seq: Schema.Int,
  tick: Schema.Int,
  status: Schema.Literal("connected", "waiting", "unavailable", "suspended"),
  fault: Schema.NullOr(Schema.String),
  view: Value,
  privateView: Value,
  players: Schema.Array(Schema.Struct({
    seat: Schema.Int,
    name: Schema.String,
    color: Schema.String,
    away: Schema.Boolean,
    bot: Schema.Boolean,
    ready: Schema.Boolean
  })),
  match: Schema.NullOr(Schema.Struct({
    stage: Stage,
    round: Schema.Int,
    players: Seats,
    awaited: Seats,
    secondsLeft: Schema.NullOr(Schema.Int)
  })),
  options: RoomOptions,
  lobby: Value,
  result: Schema.NullOr(
    Schema.Struct({
      winner: Schema.NullOr(Schema.Int),
      winners: Seats,
      data: optional(Value),
      rated: Schema.Boolean,
      voided: Schema.Boolean,
      players: Schema.Array(Schema.Struct({
        seat: Schema.Int,
        name: Schema.String,
        bot: Schema.Boolean,
        team: optional(Schema.Int),
        place: Schema.Int,
        score: Schema.NullOr(Schema.JsonNumber),
        exit: Schema.NullOr(Exit),
        left: Schema.Boolean,
        ratingChange: Schema.NullOr(Schema.Int)
      }))
    })
  ),
  turn: optional(Schema.NullOr(
    Schema.Struct({ seats: Schema.NullOr(Seats), mine: Schema.Boolean, msLeft: Schema.NullOr(Schema.Int) })
  )),
  timers: Schema.Array(Schema.Struct({
    name: Schema.String,
    key: Schema.Union(Schema.Null, Schema.Number, Schema.String),
    msLeft: Schema.Int
  }))
})
export type State = typeof State.Type

const Operation = Schema.Union(
  Schema.Struct({ op: Schema.Literal("add", "replace"), path: Schema.String, value: Value }),
  Schema.Struct({ op: Schema.Literal("remove"), path: Schema.String })
)
export type Operation = typeof Operation.Type

const news = {
  ticket: optional(Schema.String),
  events: optional(Schema.Array(Schema.Struct({ event: Value, tick: Schema.Int }))),
  eventsMissed: optional(Schema.Literal(true))
}

const Result = Schema.Struct({
  status: Schema.Literal("applied", "refused", "cancelled", "unknown"),
  late: optional(Schema.Literal(true)),
  message: optional(Schema.String)
})
export type Result = typeof Result.Type

export const JsonMessage = Schema.Union(
  message("welcome", "The first message of a connection.", {
    version: Schema.Int,
    game: Schema.String,
    gameVersion: Schema.Int,
    tickRate: Schema.Int
  }),
  message("state", "The room as this player sees it.", { state: State, ...news }),
  message("patch", "A JSON Patch to the previous state.", { patch: Schema.Array(Operation), ...news }),
  message("results", "One result for each action of a batch.", { number: Schema.Int, results: Schema.Array(Result) }),
  message("servers", "The cluster's servers, to try if this one fails.", {
    servers: Schema.Array(Schema.Struct({ url: Schema.String, key: Schema.String }))
  }),
  message("host-changed", "Another node runs the room now.", { host: Schema.String, epoch: Schema.Int }),
  message("rollback", "Play that the player has seen was undone.", { seconds: Schema.Number }),
  message("error", "A message was ignored. The session continues.", {
    field: Schema.NullOr(Schema.String),
    message: Schema.String
  }),
  message("end", "The session is over, and connecting again would not help.", {
    reason: Schema.String,
    message: Schema.String
  }),
  message("queued", "The join waits behind those of other players.", { place: Schema.Int, waitMs: Schema.Int }),
  message("pong", "The answer to a ping.", {})
)
export type JsonMessage = typeof JsonMessage.Type

/** What a client carries from one server to the next, apart from `seq` and `tick`. It is opaque to the client. */
export const Ticket = Schema.Struct({
  room: RoomId,
  epoch: Epoch,
  position: StoredPosition.omit("seq", "clock"),
  grant: optional(Grant),
  /** Set if the player is ready: the round that it waits to follow, and the options that it has seen. */
  readyAfter: optional(Count),
  readyFor: optional(RoomOptions),
  /** The revision of the player's party. */
  readyWith: optional(Count)
})
export type Ticket = typeof Ticket.Type
