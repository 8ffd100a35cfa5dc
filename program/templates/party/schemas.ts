/** The shapes of the game's data, written with Zod. Every type follows from them. */
import { z } from "zod"
import { avatars, inks, pens, rules } from "./settings.ts"

export const Seat = z.int()
const bySeat = <Value extends z.ZodType>(value: Value) => z.record(z.string(), value)
const below = (count: number) => z.int().min(0).max(count - 1)
const Words = z.array(z.string())

export const Avatar = below(avatars.length)
export const Rounds = z.int().min(1).max(rules.roundsMax)
export const Choice = below(3)
export const Guess = z.string().min(1).max(rules.guessLength)

const Point = z.object({ x: below(rules.paperSize), y: below(rules.paperSize) })
export type Point = z.infer<typeof Point>

const Stroke = z.object({ ink: below(inks.length), pen: below(pens.length), points: z.array(Point) })
export type Stroke = z.infer<typeof Stroke>

/** A stroke is sent in pieces while it is being drawn. Each piece but the first `continues` the last stroke. */
export const Piece = Stroke.extend({ points: z.array(Point).min(1).max(rules.pointsPerPiece), continues: z.boolean() })
export type Piece = z.infer<typeof Piece>

/** What the servers remember about each player. */
export const Saved = z.object({ games: z.int(), wins: z.int(), points: z.int() })

/** This outlasts matches, and everyone sees it. */
export const Lobby = z.object({
  avatars: bySeat(Avatar),
  /** The words that were revealed recently. */
  used: Words,
  /** The seats that have drawn. The latest comes last. */
  drawers: z.array(Seat)
})
export type Lobby = z.infer<typeof Lobby>

const Player = z.object({
  name: z.string(),
  avatar: Avatar,
  score: z.int(),
  /** The points from this turn. A guesser who has any has found the word. */
  gained: z.int(),
  /** The last round in which the player drew. */
  drewIn: z.int(),
  isAway: z.boolean(),
  /** Earlier wins on the leaderboard, or 0 without one. */
  wins: z.int()
})

/** Everyone receives this, including the TV. A view with any other field is never sent. */
export const View = z.object({
  players: bySeat(Player),
  round: z.int(),
  /** The game is `waiting` while nobody is there to draw. */
  phase: z.enum(["waiting", "choosing", "drawing", "reveal"]),
  drawer: Seat.nullable(),
  /** The word with `_` for each hidden letter. It is complete only once the turn has ended. */
  clue: z.string(),
  strokes: z.array(Stroke),
  /** The text of a right guess is null. */
  guesses: z.array(z.object({ id: z.int(), name: z.string(), text: z.string().nullable() }))
})
export type View = z.infer<typeof View>

/** Both are empty for everyone but the drawer. */
export const PrivateView = z.object({ choices: Words, word: z.string() })

export const State = View.extend(PrivateView.shape)
export type State = z.infer<typeof State>
