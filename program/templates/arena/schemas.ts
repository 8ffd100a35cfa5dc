/** The shapes of the game's data. Every type follows from them. */
import { type Draft, Schema } from "hostless/games"

/** Angles are integers, with this many to a full turn. */
export const turn = 256

const Angle = Schema.Int.pipe(Schema.between(0, turn - 1))
export const Input = Schema.Struct({ heading: Schema.NullOr(Angle), aim: Angle, fire: Schema.Boolean })
const Point = { x: Schema.Number, y: Schema.Number }
const Ship = Schema.Struct({
  ...Input.fields,
  ...Point,
  vx: Schema.Number,
  vy: Schema.Number,
  health: Schema.Int,
  gems: Schema.Int,
  wins: Schema.Int,
  firedAt: Schema.Int,
  spawnAt: Schema.Int
})

/**
 * Gems, rocks and shots are stored as a launch: from where, in which direction and at which tick. That does not change
 * while they fly, so hundreds of them cost almost no traffic. Their positions are computed in physics.ts.
 */
const Launch = { ...Point, angle: Angle, tick: Schema.Int }

/** Nothing here is secret, so clients see all of it. */
export const State = Schema.Struct({
  tick: Schema.Int,
  ships: Schema.Record({ key: Schema.String, value: Ship }),
  gems: Schema.Array(Schema.Struct(Launch)),
  rocks: Schema.Array(Schema.Struct({ ...Launch, health: Schema.Int })),
  shots: Schema.Array(Schema.Struct({ ...Launch, seat: Schema.Int, hitAt: Schema.NullOr(Schema.Int) })),
  /** The seat that won the last round, for as long as that is shown. */
  winner: Schema.NullOr(Schema.Int)
})

export type Input = typeof Input.Type
export type View = typeof State.Type
/** The state as a rule gets it, to change in place. */
export type State = Draft<View>
export type Ship = State["ships"][string]
export type Launch = State["gems"][number]
export type Rock = State["rocks"][number]
export type Shot = State["shots"][number]
export type Point = Pick<Launch, "x" | "y">
