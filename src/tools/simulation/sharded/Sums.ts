/**
 * A minimal game in which every tick and input changes the state. It is cheap, so that a run spends its time on the
 * cluster.
 */
import { Schema } from "effect"
import { emit } from "../../../core/room/Commands.ts"
import { type AnyGame, define } from "../../../games/Game.ts"

export const sumsOf = (ordering: "tick" | "committed") =>
  define<number, number, number>({
    name: "sums",
    version: 1,
    tickRate: 5,
    ordering,
    seats: { min: 1, max: 8 },
    State: Schema.Int,
    Input: Schema.Int,
    initial: (seed) => seed | 0,
    join: (sum) => sum,
    leave: (sum) => sum,
    step: (sum, inputs) => inputs.reduce((mixed, { input }) => Math.imul(mixed, 31) + input | 0, sum + 1 | 0),
    view: (sum) => sum,
    outcome: () => ({ standings: [], winner: null, over: false }),
    bot: {
      start: null,
      think: (_view, _seat, memory, random) => ({ input: random() < 0.3 ? Math.floor(random() * 100) : null, memory })
    }
  })

/** The same game, in which every third input is also an effect. */
export const withEffects = (game: ReturnType<typeof sumsOf>): AnyGame => ({
  ...game,
  Effect: Schema.Int,
  step: (sum, inputs) => emit(game.step(sum, inputs), ...inputs.filter(({ input }) => input % 3 === 0).map(() => sum))
})
