/** A game of actions, in which nobody acts. */
import { Schema } from "effect"
import { define } from "hostless/games"

export default define({
  name: "idle",
  version: 1,
  // `--beside` may name 0.4.0, which has no defaults for these two.
  tickRate: 20,
  ordering: "tick",
  seats: { min: 1, max: 256 },
  State: Schema.Struct({ tick: Schema.Int }),
  Action: Schema.Null,
  initial: () => ({ tick: 0 }),
  onAction: ({ tick }) => ({ tick: tick + 1 })
})
