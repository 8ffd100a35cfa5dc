/** The stored state of the leaderboards' ranking. See `core/host/players/Ranking`. */
import { Option, Schema } from "effect"

const Ranking = Schema.Struct({
  /** Identifies the rules that score the players. */
  scoring: Schema.String,
  version: Schema.Number,
  /** The last player that the pass has ranked, or null once it has ended. */
  after: Schema.NullOr(Schema.String),
  isChallenged: Schema.Boolean,
  /** Random, and new with every write. */
  revision: Schema.String
})
export type Ranking = typeof Ranking.Type

/** It begins with `scoring`, so that SQL can compare that. */
export const textOf = (ranking: Ranking): string => `${ranking.scoring} ${JSON.stringify(ranking)}`

/** Null if the text is not a ranking. A new pass replaces it then, which loses nothing. */
export const rankingIn = (text: string | null): Ranking | null =>
  text === null
    ? null
    : Option.getOrNull(Schema.decodeOption(Schema.parseJson(Ranking))(text.slice(text.indexOf(" ") + 1)))
