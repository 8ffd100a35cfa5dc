import { Schema } from "effect"
import { Count, SeatId } from "./Ids.ts"

/** What clients see of the context of a game's rules. */
export const ContextView = Schema.Struct({
  /** The running timers among those that the game shows, each with the tick in which it fires. */
  timers: Schema.Array(Schema.Struct({
    name: Schema.String,
    key: Schema.Union(Schema.Null, Schema.Number, Schema.String),
    dueTick: Count
  })),
  result: Schema.NullOr(Schema.Struct({ winner: Schema.NullOr(SeatId) })),
  lobby: Schema.Unknown
})
export type ContextView = typeof ContextView.Type
