/** The versions of a game for runs with deploys. Each has a state that no other version's rules can read. */
import { Schema } from "effect"
import { emit, setDeadline } from "../../../core/room/Commands.ts"
import type { AnyGame } from "../../../games/Game.ts"

export interface Versioned {
  readonly version: number
  readonly sum: number
  /** The sum that the last migration found. */
  readonly carried: number
  /** How many deadlines have been set, and how many have fired. Each answer to a deadline's effect sets the next. */
  readonly armed: number
  readonly fired: number
}

/** Long enough for a room to fall asleep in between. */
export const turnMs = 12_000

const timed: Partial<AnyGame> = {
  lifetime: { roomMs: 3_600_000, seatMs: 20_000 },
  Effect: Schema.Int,
  join: (state: Versioned) => state.armed > 0 ? state : setDeadline({ ...state, armed: 1 }, turnMs),
  onDeadline: (state: Versioned) => emit({ ...state, fired: state.fired + 1 }, state.fired + 1),
  onAnswer: (state: Versioned) => setDeadline({ ...state, armed: state.armed + 1 }, turnMs)
}

/** Wraps a game whose state is a number. `misread` is called if its rules get the state of another version. */
export const versionOf = (
  base: AnyGame,
  version: number,
  sleeps: boolean,
  misread: (what: string) => void
): AnyGame => {
  const sumOf = (state: Versioned, own = version): number => {
    if (state.version !== own) misread(`the rules of version ${own} got a state of version ${state.version}`)
    return state.sum
  }
  const migrations = Array.from({ length: version - 1 }, (_, at) => [
    at + 1,
    (old: Versioned): Versioned => ({ ...old, version: at + 2, carried: sumOf(old, at + 1) })
  ])
  const { Int } = Schema
  return {
    ...base,
    version,
    seats: { min: 1, max: 64 },
    State: Schema.Struct({ version: Schema.Literal(version), sum: Int, carried: Int, armed: Int, fired: Int }),
    migrations: Object.fromEntries(migrations),
    initial: (seed): Versioned => ({ version, sum: base.initial(seed), carried: 0, armed: 0, fired: 0 }),
    step: (state: Versioned, inputs) => ({ ...state, sum: base.step(sumOf(state), inputs) }),
    view: (state: Versioned) => sumOf(state),
    ...(sleeps && timed)
  }
}
