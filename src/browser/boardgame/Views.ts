/** What the rules of a boardgame.io game show to clients. Each `state`, log entry and chat message is JSON text. */
import { Schema } from "effect"

export const Player = Schema.Struct({
  seat: Schema.Int,
  name: Schema.String,
  isBot: Schema.Boolean,
  isConnected: Schema.Boolean
})

export const Creator = Schema.Literal("nobody", "bot", "person")

const Seen = {
  /** Null until the match has been created, and if the game's `playerView` throws for a spectator. */
  state: Schema.NullOr(Schema.String),
  initial: Schema.NullOr(Schema.String),
  /** The states that shortly preceded `state`. They are keyed by `_stateID`, so that a view's delta sends each only once. */
  recent: Schema.Record({ key: Schema.String, value: Schema.Struct({ state: Schema.String, logEnd: Schema.Int }) })
}

export const View = Schema.Struct({
  /** Who has created the match. A person's `create` replaces a bot's match, unless another person has joined that. */
  creator: Creator,
  ...Seen,
  /** By `playerID`. Null if nobody has claimed it. */
  players: Schema.Array(Schema.NullOr(Player)),
  log: Schema.Array(Schema.String),
  logStart: Schema.Int,
  chat: Schema.Array(Schema.String)
})
export type View = typeof View.Type

/** Null until the seat has claimed a `playerID`. */
export const PrivateView = Schema.NullOr(Schema.Struct({
  ...Seen,
  state: Schema.String,
  playerID: Schema.String,
  /** The player's own redacted moves, by their position in the whole log. */
  log: Schema.Record({ key: Schema.String, value: Schema.String })
}))
export type PrivateView = typeof PrivateView.Type
