/** The shapes of the game's data. Every type follows from them. */
import { Schema } from "effect"
import { SecretRandom } from "hostless/games"
import { avatars, inks, pens, rules } from "./settings.ts"

const Seat = Schema.Int
const bySeat = <A>(value: Schema.Schema<A>) => Schema.Record({ key: Schema.String, value })
const below = (count: number) => Schema.Int.pipe(Schema.between(0, count - 1))
const Words = Schema.Array(Schema.String)
const Avatar = below(avatars.length)
const Point = Schema.Struct({ x: below(rules.paperSize), y: below(rules.paperSize) })
export type Point = typeof Point.Type

export const Rounds = Schema.Int.pipe(Schema.between(1, rules.roundsMax))

const Stroke = Schema.Struct({ ink: below(inks.length), pen: below(pens.length), points: Schema.Array(Point) })
export type Stroke = typeof Stroke.Type

export const Action = Schema.Union(
  Schema.TaggedStruct("avatar", { avatar: Avatar }),
  Schema.TaggedStruct("rounds", { rounds: Rounds }),
  Schema.TaggedStruct("remove", { seat: Seat }),
  Schema.TaggedStruct("choose", { index: below(3) }),
  // A stroke is sent in pieces while it is being drawn. Each piece but the first `continues` the last stroke.
  Schema.TaggedStruct("draw", {
    ...Stroke.fields,
    points: Schema.Array(Point).pipe(Schema.minItems(1), Schema.maxItems(rules.pointsPerAction)),
    continues: Schema.Boolean
  }),
  Schema.TaggedStruct("undo", {}),
  Schema.TaggedStruct("clear", {}),
  Schema.TaggedStruct("guess", { text: Schema.String.pipe(Schema.minLength(1), Schema.maxLength(rules.guessLength)) })
)
export type Action = typeof Action.Type

/** What `onAuth` in server.ts passes to `join`. */
export const AccountData = Schema.Struct({ wins: Schema.Int })

const Player = Schema.Struct({
  name: Schema.String,
  avatar: Avatar,
  score: Schema.Int,
  /** The points from this turn. A guesser who has any has found the word. */
  gained: Schema.Int,
  /** The last round in which the player drew. */
  drewIn: Schema.Int,
  isAway: Schema.Boolean,
  /** Earlier wins on the leaderboard, or 0 without one. */
  wins: Schema.Int
})
export type Player = typeof Player.Type

/** The part of the state that everyone may see. */
export const Shared = Schema.Struct({
  /** The avatars that were picked in the lobby. */
  picks: bySeat(Avatar),
  players: bySeat(Player),
  rounds: Schema.Int,
  round: Schema.Int,
  phase: Schema.Literal("starting", "choosing", "drawing", "reveal", "over"),
  drawer: Schema.NullOr(Seat),
  strokes: Schema.Array(Stroke),
  /** The text of a right guess is null. */
  guesses: Schema.Array(Schema.Struct({ id: Schema.Int, name: Schema.String, text: Schema.NullOr(Schema.String) }))
})

export const State = Schema.Struct({
  ...Shared.fields,
  /** Ticks until the phase ends. */
  timer: Schema.Int,
  /** Ticks for which the drawer has been away. */
  absence: Schema.Int,
  choices: Words,
  word: Schema.String,
  /** The positions of the letters that are given away as time runs out. */
  hints: Schema.Array(Schema.Int),
  used: Words,
  /** The seats that have drawn, also in earlier matches. The latest comes last. */
  drawers: Schema.Array(Seat),
  random: SecretRandom.Schema
})
export type State = typeof State.Type

/** Everyone receives this, including the TV. A field of the state stays secret unless it is in `Shared`. */
export const View = Schema.Struct({
  ...Shared.fields,
  seconds: Schema.Int,
  /** The word with `_` for each hidden letter. It is complete only once the turn has ended. */
  clue: Schema.String
})
export type View = typeof View.Type

/** Both are empty for everyone but the drawer. */
export const PrivateView = Schema.Struct({ choices: Words, word: Schema.String })
export type PrivateView = typeof PrivateView.Type
