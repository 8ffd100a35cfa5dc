/**
 * What a room stores as its game's state. The game's own state lies beside the data of the rules'
 * context, so logs, snapshots and prediction carry both without knowing the difference. A view is made from the game's
 * own state alone.
 */
import { Schema } from "effect"
import { ContextView } from "./ContextView.ts"
import { Count, SeatId } from "./Ids.ts"
import { RoomOptions, Stage } from "./Match.ts"
import { optional } from "./Optional.ts"
import { stateKey } from "./StateKey.ts"
import { unhashed } from "./Unhashed.ts"

export const envelopeFormat = 1

const Seat = Schema.typeSchema(SeatId)

/** Stored rooms know their game by the hash of its schemas, so a new field must stay out of it. */
const added = <A, I>(schema: Schema.Schema<A, I>) => optional(schema.annotations(unhashed))
const flag = added(Schema.Literal(true))

const Timer = Schema.Struct({
  name: Schema.String,
  key: ContextView.fields.timers.value.fields.key,
  arg: optional(Schema.Unknown),
  /** On the scale of `RoomTime.elapsedMs`. */
  atMs: Schema.Number,
  /** Set if the timer ends when this player leaves. */
  seat: added(Seat),
  /** Set if no outage postpones it. */
  keepsDate: flag,
  /** By how much outages have postponed it. */
  grantedMs: added(Count)
})
export type Timer = typeof Timer.Type

/** The name of the timer that ends a turn. No timer of a game can have it. */
export const turnTimer = "~turn"

const given = {
  /** The players to whom the turn was given. */
  seats: Schema.Array(Seat),
  ms: Schema.NullOr(Schema.Number),
  /** Set if it was given to a list of seats, even of one. */
  isShared: flag,
  /** Set if each client learns only whether it may move. */
  isHidden: flag
}

const Turn = Schema.Struct({
  ...given,
  /** Those of its players who have neither finished nor left. */
  waiting: Schema.Array(Seat),
  /** Set in a break: the turn before it, from which the next one follows. */
  previous: optional(Schema.Struct(given)),
  /** Set from its end until the next turn begins. That outlasts the event only in a game without players. */
  isOver: flag
})
export type Turn = typeof Turn.Type

const Rewind = Schema.Struct({
  /** Oldest first. Each frame has the points of all ticks after the previous frame's, up to its own. */
  frames: Schema.Array(Schema.Struct({
    tick: Count,
    points: Schema.Record({ key: Schema.String, value: Schema.Array(Schema.Number) })
  })),
  /** By seat, how far the latest move or input was behind the room, in the unit of `Stamps`. Missing if it was not. */
  lags: Schema.Record({ key: Schema.String, value: Count })
})
export type Rewind = typeof Rewind.Type

/** What a rule learns about its room, apart from accounts. */
const Facts = Schema.Struct({
  tick: Count,
  /** How far the room's time is ahead of its ticks. */
  offsetMs: Schema.Int,
  /** The date at which the room's time was 0, in milliseconds since 1970. Missing until its log has a date. */
  originMs: added(Schema.Int),
  /** See `currentEdition`. */
  edition: added(Count),
  stage: Stage,
  /** The tick at which the countdown ends. */
  startTick: Schema.NullOr(Count),
  options: RoomOptions,
  players: Schema.Array(Schema.Struct({
    seat: Seat,
    name: Schema.String,
    color: Schema.String,
    bot: Schema.Boolean,
    away: Schema.Boolean,
    ready: Schema.Boolean,
    team: added(Schema.Int),
    options: RoomOptions
  }))
})
export type Facts = Omit<typeof Facts.Type, "edition" | "originMs"> & {
  readonly edition?: number | undefined
  readonly originMs?: number | undefined
}

const fields = {
  format: Schema.Literal(envelopeFormat),
  /** The players who have joined the game and are still playing it, in ascending order. */
  seats: Schema.Array(Seat),
  /** Set in a match with teams: the order of play. It keeps the players who have left, until another joins. */
  order: added(Schema.Array(Seat)),
  /** `[seat, place]` for each player whom the rules have finished. */
  finished: added(Schema.Array(Schema.Tuple(Seat, Count))),
  random: Schema.Struct({ key: Schema.String, drawn: Count }),
  /** In the order in which they fire. The first one is the room's deadline. */
  timers: Schema.Array(Timer),
  result: Schema.NullOr(Schema.Struct({
    /** Missing if the rules have named none. Between a log's first date and its first edition, the scores then fill it in. */
    winner: optional(Schema.NullOr(Seat)),
    /** Set if there are several. */
    winners: added(Schema.Array(Seat)),
    data: added(Schema.Unknown),
    isVoid: flag,
    scores: Schema.NullOr(Schema.Record({ key: Schema.String, value: Schema.Number }))
  })),
  /** Set in a game with `turns`, from `setup` until its end. */
  turn: added(Turn),
  /** Set in a game with `rewind`, once its state has changed. */
  rewind: added(Rewind),
  /** Set with `prediction`, because clients run the rules without the room. */
  facts: optional(Facts)
}

export interface Envelope extends Schema.Struct.Type<typeof fields> {
  /** Null until `setup` has run. */
  readonly [stateKey]: unknown
  readonly lobby: unknown
}

export const envelopeOf = (
  State: Schema.Schema.AnyNoContext,
  Lobby: Schema.Schema.AnyNoContext
): Schema.Schema<Envelope> => Schema.Struct({ [stateKey]: Schema.NullOr(State), lobby: Lobby, ...fields })

export const emptyEnvelope = (random: Envelope["random"], lobby: unknown): Envelope => (
  { [stateKey]: null, lobby, format: envelopeFormat, seats: [], random, timers: [], result: null }
)
