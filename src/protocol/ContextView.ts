import { Schema } from "effect"
import { Count, SeatId } from "./Ids.ts"
import { MatchEnd } from "./Match.ts"
import { optional } from "./Optional.ts"

/** What clients see of the context of a game's rules. */
export const ContextView = Schema.Struct({
  /** The running timers among those that the game shows, each with the tick in which it fires. */
  timers: Schema.Array(Schema.Struct({
    name: Schema.String,
    key: Schema.Union(Schema.Null, Schema.Number, Schema.String),
    dueTick: Count
  })),
  /** `seats` are those who may move, or null if that is hidden. `dueTick` is null without a time limit. */
  turn: optional(Schema.Struct({ seats: Schema.NullOr(Schema.Array(SeatId)), dueTick: Schema.NullOr(Count) })),
  result: Schema.NullOr(MatchEnd),
  lobby: Schema.Unknown
})
export type ContextView = typeof ContextView.Type
