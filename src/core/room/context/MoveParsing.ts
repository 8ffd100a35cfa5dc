/** How the host parses the moves of a game from `game` (see `games/form/Arguments.ts`). `Action` describes what clients send. */
import type { Schema } from "effect"

export interface MoveParsing {
  /** The moves in a log that reach the rules. */
  readonly Logged: Schema.Schema.AnyNoContext
  /** Turns a move as it was sent into the one to log. It never throws. */
  readonly parse: (action: unknown) => unknown
}
