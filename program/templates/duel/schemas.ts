/** The shapes of the game's data. Every type follows from them. */
import { type Draft, Schema } from "hostless/games"

/** The buttons that a player holds. */
export const Input = Schema.Struct({
  move: Schema.Literal(-1, 0, 1),
  jump: Schema.Boolean,
  block: Schema.Boolean,
  quick: Schema.Boolean,
  heavy: Schema.Boolean
})

const Fighter = Schema.Struct({
  /** Clients predict that the opponent keeps holding these. */
  held: Input,
  /** An attack that was pressed a little too early, and starts as soon as it can. */
  queued: Schema.NullOr(Schema.Struct({ attack: Schema.Literal("quick", "heavy"), until: Schema.Int })),
  /** The position of the feet: `x` from the middle of the roof, and `y` above it. */
  x: Schema.Int,
  y: Schema.Int,
  vx: Schema.Int,
  vy: Schema.Int,
  facing: Schema.Literal(-1, 1),
  pose: Schema.Literal("free", "block", "quick", "heavy", "stunned", "down"),
  /** The ticks since the pose began. */
  age: Schema.Int,
  /** The ticks until the fighter recovers from a hit or a block. */
  stun: Schema.Int,
  /** Whether the current attack has connected. */
  hasHit: Schema.Boolean,
  health: Schema.Int,
  guard: Schema.Int,
  wins: Schema.Int
})

export const State = Schema.Struct({
  tick: Schema.Int,
  round: Schema.Int,
  phase: Schema.Literal("intro", "fight", "result"),
  /** Both fighters freeze for a few ticks after a hit, which gives it weight. */
  freeze: Schema.Int,
  /** The seat that won the round, or null for a draw. */
  winner: Schema.NullOr(Schema.Int),
  fighters: Schema.Record({ key: Schema.String, value: Fighter })
})

/**
 * Something to hear and see at the fighter in `seat`. It has no position, so it is still the same event if a correction
 * moves the fighter.
 */
export const Event = Schema.Struct({
  type: Schema.Literal("jump", "land", "quick", "heavy", "hit", "smash", "block", "parry", "break", "knockout"),
  seat: Schema.Int
})

export type Input = typeof Input.Type
export type Fighter = Draft<typeof Fighter.Type>
export type View = typeof State.Type
/** The state as a rule gets it, to change in place. */
export type State = Draft<View>
export type Event = typeof Event.Type
