/** The shapes of the game's data. Every type follows from them. */
import { type Draft, Schema, Wire } from "hostless/games"

/** Angles are integers, with this many to a full turn. */
export const turn = 64

const Angle = Schema.Int.pipe(Schema.between(0, turn - 1))
const RareInt = Schema.Int.annotations(Wire.rare)

export const Input = Schema.Struct({ heading: Schema.NullOr(Angle), dash: Schema.Boolean })

/** The id of a player's shoal is the seat. All other ids are negative, and none is used twice. */
const Thing = { id: RareInt, x: Schema.Number, y: Schema.Number }
const Plankton = Schema.Struct({ ...Thing, worth: Schema.Literal(1, 5) })
const Jelly = Schema.Struct({ ...Thing, heading: Angle })
const Shoal = Schema.Struct({
  ...Thing,
  ...Input.fields,
  /** A player with no fish waits to respawn. */
  fish: Schema.Int,
  best: Schema.Int,
  catches: RareInt,
  shieldTicks: RareInt,
  caughtBy: Schema.NullOr(Schema.Int).annotations(Wire.rare)
})
const Sea = { shoals: Schema.Array(Shoal), plankton: Schema.Array(Plankton), jellies: Schema.Array(Jelly) }
const Ranking = Schema.Array(Schema.Struct({ id: Schema.Int, fish: Schema.Int }))

export const State = Schema.Struct({ ...Sea, lastId: Schema.Int, ranking: Ranking })

/** Everybody gets the leaderboard, which has no positions. */
export const View = Schema.Struct({ leaders: Ranking, count: Schema.Int })

/** A player also gets their own shoal, and the part of the sea that is in its sight. A rank of 0 means none. */
export const PrivateView = Schema.Struct({ ...Sea, me: Shoal, rank: Schema.Int })

export type Input = typeof Input.Type
export type Plankton = typeof Plankton.Type
export type Jelly = typeof Jelly.Type
export type Shoal = Draft<typeof Shoal.Type>
export type State = typeof State.Type
/** A state whose fields and shoals may be changed. */
export type World = { -readonly [Key in keyof State]: Key extends "shoals" ? Array<Shoal> : State[Key] }
export type View = typeof View.Type
export type PrivateView = typeof PrivateView.Type
export type Sea = Pick<State, keyof typeof Sea>
export type Point = Pick<Shoal, "x" | "y">
