import { Schema } from "effect"
import {
  type AnyGame,
  type Draft,
  game,
  move,
  type PlayerContext,
  type SeatInput
} from "../../../../src/entries/games.ts"
import type { Definition } from "../../../setup/definition.ts"

export const State = Schema.Struct({ grains: Schema.Array(Schema.Int), moves: Schema.Int })
export type Dusty = Draft<typeof State.Type>

export const stir = (state: Dusty, by: number): void => {
  state.grains = state.grains.map((grain) => Math.imul(grain ^ grain >>> 15, 0x2c1b3c6d) + by | 0)
}

export const step = (state: Dusty, inputs: ReadonlyArray<SeatInput<number>>): void =>
  stir(state, inputs.reduce((sum, { input, seat }) => 3 * sum + input * seat | 0, 1))

export const say = (state: Dusty, word: string, ctx: PlayerContext): void => {
  if (word === "no") return ctx.refuse("No.")
  stir(state, word.length * ctx.seat)
  state.moves++
}

/** The game's `moves`, with this rule for `say`. */
export const saying = (rule: typeof say): Definition => ({ moves: { say: move(Schema.String, rule) } })

/** Every rule changes the whole state, so any difference takes over a kilobyte. */
export const dustWith = (changes: Definition = {}): AnyGame => {
  const definition: Definition = {
    name: "dust",
    prediction: { publicActions: true },
    State,
    Input: Schema.Int,
    setup: () => ({ grains: Array.from({ length: 300 }, (_, at) => at), moves: 0 }),
    join: (state, { name, seat }) => stir(state, seat + name.length),
    leave: (state, { seat }) => stir(state, -seat),
    away: (state, { seat }) => stir(state, 10 * seat),
    back: (state, { seat }) => stir(state, 20 * seat),
    step,
    ...saying(say)
  }
  return game({ ...definition, ...changes } as never)
}

export const Dust = dustWith()
