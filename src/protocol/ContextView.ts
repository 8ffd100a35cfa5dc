import { Schema } from "effect"
import { Count, SeatId } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { ShownResult } from "./Results.ts"

/** What clients see of the context of a game's rules. */
export const ContextView = Schema.Struct({
  /** The running timers among those that the game shows, each with the tick in which it fires. */
  timers: Schema.Array(Schema.Struct({
    name: Schema.String,
    key: Schema.Union(Schema.Null, Schema.Number, Schema.String),
    dueTick: Count,
    keepsDate: optional(Schema.Literal(true))
  })),
  /** `seats` are those who may move, or null if that is hidden. `dueTick` is null without a time limit. */
  turn: optional(Schema.Struct({ seats: Schema.NullOr(Schema.Array(SeatId)), dueTick: Schema.NullOr(Count) })),
  /** Set if the game has a queue. `searching` are the seats that are in it, and `teams` has each seat's team. */
  queue: optional(Schema.Struct({
    /** Null in a room that the queue has nothing to do with. */
    role: Schema.NullOr(Schema.Literal("waiting", "paired")),
    searching: Schema.Array(SeatId),
    /** The seats of each party. When its `revision` changes, the room has reset the party's readiness. */
    parties: optional(Schema.Array(Schema.Struct({ seats: Schema.Array(SeatId), revision: Count }))),
    /** Set once the room's match is void because a player has cancelled. The others continue their search. */
    isCancelled: optional(Schema.Literal(true)),
    isRated: Schema.Boolean,
    teams: Schema.Record({ key: Schema.String, value: Count })
  })),
  result: Schema.NullOr(ShownResult),
  lobby: Schema.Unknown
})
export type ContextView = typeof ContextView.Type
