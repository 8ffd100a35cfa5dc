import { Schema } from "effect"
import { announce, define, refuse } from "../../../../src/entries/games.ts"

const Ring = Schema.Struct({ times: Schema.Int, text: Schema.String, to: Schema.optional(Schema.Int) })

/** Each action rings a bell some times, for everyone or for one seat. The state counts the rings. */
export const Bells = define({
  name: "bells",
  version: 1,
  tickRate: 20,
  ordering: "tick",
  seats: { min: 1, max: 4 },
  State: Schema.Int,
  View: Schema.Int,
  Input: Schema.Null,
  Action: Ring,
  Event: Schema.Union(
    Schema.Struct({ type: Schema.Literal("welcome") }),
    Schema.Struct({ type: Schema.Literal("ring"), number: Schema.Int, text: Schema.String })
  ),
  initial: () => 0,
  join: (rings, seat) => announce(rings, { type: "welcome" }, { to: seat }),
  leave: (rings) => rings,
  step: (rings) => rings,
  onAction: (rings, { text, times, to }) => {
    if (times < 1) return refuse("Ring at least once.")
    const options = to === undefined ? undefined : { to }
    let next = announce(rings + times, { type: "ring", number: rings + 1, text }, options)
    for (let more = 2; more <= times; more++) {
      next = announce(next, { type: "ring", number: rings + more, text }, options)
    }
    return next
  },
  view: (rings) => rings,
  ahead: (rings: number) => rings,
  outcome: () => ({ standings: [], winner: null, over: false })
})

export const SecretBells = { ...Bells, hasSecrets: true } as const
