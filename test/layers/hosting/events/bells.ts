import { fatal } from "../../../../src/core/host/faults/Revision.ts"
import { game, move, Schema } from "../../../../src/entries/games.ts"
import type { Definition } from "../../../setup/definition.ts"

const Ring = Schema.Struct({ times: Schema.Int, text: Schema.String, to: Schema.optional(Schema.Int) })

/** Each move rings a bell some times, for everyone or for one seat. The view counts the rings. */
export const bellsWith = (changes: Definition) =>
  game({
    name: "bells",
    players: { max: 4 },
    State: Schema.Struct({ rings: Schema.Int }),
    View: Schema.Int,
    Event: Schema.Union(
      Schema.Struct({ type: Schema.Literal("welcome") }),
      Schema.Struct({ type: Schema.Literal("ring"), number: Schema.Int, text: Schema.String })
    ),
    setup: () => ({ rings: 0 }),
    join: (_state, ctx) => ctx.announce({ type: "welcome" }, { to: ctx.seat }),
    step: () => {},
    moves: {
      ring: move(Ring, (state, { text, times, to }, ctx) => {
        const options = to === undefined ? undefined : { to }
        for (let left = times; left > 0; left--) ctx.announce({ type: "ring", number: ++state.rings, text }, options)
      }),
      crack: () => {
        throw fatal("boom")
      }
    },
    view: ({ rings }) => rings,
    ahead: (rings) => rings,
    ...changes as {}
  })

export const Bells = bellsWith({})

export const PredictedBells = bellsWith({
  prediction: true,
  ahead: undefined,
  join: (_state, ctx) => ctx.announce({ type: "welcome" })
})
