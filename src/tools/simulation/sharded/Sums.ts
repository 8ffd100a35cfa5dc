/**
 * A minimal game in which every tick and input changes the state. It is cheap, so that a run spends its time on the
 * cluster.
 */
import { Schema } from "effect"
import type { BotContext } from "../../../core/host/Bot.ts"
import type { SeatInput } from "../../../core/room/Rules.ts"
import { game } from "../../../games/form/Game.ts"
import type { AnyGame } from "../../../games/Game.ts"

export interface Sum {
  sum: number
}

/** What the game has in common with its versions. */
export const summing = {
  name: "sums",
  tickRate: 5,
  Input: Schema.Int,
  bot: ({ random }: BotContext): { readonly input: number } | null =>
    random() < 0.3 ? { input: Math.floor(random() * 100) } : null
}

export const mixed = (sum: number, inputs: ReadonlyArray<SeatInput<number>>): number =>
  inputs.reduce((all, { input }) => Math.imul(all, 31) + input | 0, sum + 1 | 0)

/** With effects, every third input is also an effect. */
export const sumsOf = (ordering: "tick" | "committed", hasEffects: boolean): AnyGame =>
  game({
    ...summing,
    ordering,
    State: Schema.Struct({ sum: Schema.Int }),
    ...hasEffects && { Effect: Schema.Int },
    setup: ({ seed }) => ({ sum: seed | 0 }),
    step: (state, inputs, ctx) => {
      for (const { input } of inputs) if (hasEffects && input % 3 === 0) ctx.emit(state.sum)
      state.sum = mixed(state.sum, inputs)
    },
    view: ({ sum }) => sum
  })
