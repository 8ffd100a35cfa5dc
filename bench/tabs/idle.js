/** A game of actions, in which nobody acts. */
import { Schema } from "effect"
import { define } from "hostless/games"

export default define({
  name: "idle",
  version: 1,
  seats: { min: 1, max: 256 },
  State: Schema.Struct({ tick: Schema.Int }),
  Action: Schema.Null,
  initial: () => ({ tick: 0 }),
  onAction: ({ tick }) => ({ tick: tick + 1 })
})
