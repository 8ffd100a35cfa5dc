/** A minimal game with matches: the first player to reach the target number of pushes wins. */
import { game, Schema } from "../../../../src/entries/games.ts"
import type { Definition } from "../../../setup/definition.ts"

const Options = Schema.Struct({
  goal: Schema.Int.pipe(Schema.between(1, 5_000)),
  absence: Schema.Literal("bot", "forfeit")
})

export const raceOf = (defaults: typeof Options.Type, changes: Definition = {}) =>
  game({
    name: "race",
    players: { min: 2, max: 4 },
    Options,
    defaults,
    absence: ({ absence }) => absence,
    State: Schema.Struct({
      ticks: Schema.NonNegativeInt,
      pushes: Schema.Record({ key: Schema.String, value: Schema.NonNegativeInt })
    }),
    Input: Schema.Struct({ push: Schema.Literal(true) }),
    setup: () => ({ ticks: 0, pushes: {} }),
    join: ({ pushes }, { seat }) => void (pushes[seat] = 0),
    leave: ({ pushes }, { seat }) => void delete pushes[seat],
    step: (state, inputs, ctx) => {
      state.ticks++
      for (const { seat } of inputs) state.pushes[seat] = (state.pushes[seat] ?? 0) + 1
      const first = Object.entries(state.pushes).find(([, count]) => count >= ctx.options.goal)
      if (first !== undefined) ctx.end({ winner: Number(first[0]) })
    },
    scores: ({ pushes }) => pushes,
    bot: ({ memory, view: { ticks } }) => {
      if (memory["ticks"] === ticks) return null
      memory["ticks"] = ticks
      return { input: { push: true } }
    },
    ...changes as {}
  })
