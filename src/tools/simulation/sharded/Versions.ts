/** The versions of a game for runs with deploys. Each has a state that no other version's rules can read. */
import { Schema } from "effect"
import type { Context } from "../../../games/form/Context.ts"
import { game } from "../../../games/form/Game.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { Draft } from "../../../games/twin/Twin.ts"
import { mixed, summing } from "./Sums.ts"

export interface Versioned {
  readonly version: number
  readonly sum: number
  /** The sum that the last migration found. */
  readonly carried: number
  /** How many timers have been set, and how many have fired. Each answer to a timer's effect sets the next. */
  readonly armed: number
  readonly fired: number
}

/** Long enough for a room to fall asleep in between. */
export const turnMs = 12_000

const arm = (state: Draft<Versioned>, ctx: Context): void => {
  state.armed++
  ctx.after(turnMs, "turn")
}

const timed = {
  lifetime: { roomMs: 3_600_000, seatMs: 20_000 },
  Effect: Schema.Int,
  join: (state: Draft<Versioned>, ctx: Context): void => {
    if (state.armed === 0) arm(state, ctx)
  },
  timers: { turn: (state: Draft<Versioned>, ctx: Context): void => ctx.emit(++state.fired) },
  onAnswer: (state: Draft<Versioned>, _effect: number, _answer: unknown, ctx: Context): void => arm(state, ctx)
}

/** A version of the sums. `misread` is called if its rules get the state of another version. */
export const versionOf = (
  ordering: "tick" | "committed",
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
  return game({
    ...summing,
    ordering,
    version,
    players: { max: 64 },
    State: Schema.Struct({ version: Schema.Literal(version), sum: Int, carried: Int, armed: Int, fired: Int }),
    migrations: Object.fromEntries(migrations),
    setup: ({ seed }) => ({ version, sum: seed | 0, carried: 0, armed: 0, fired: 0 }),
    step: (state, inputs) => {
      state.sum = mixed(sumOf(state), inputs)
    },
    view: (state) => sumOf(state),
    ...sleeps && timed
  })
}
