/** A match ends once both players have moved. Ticks are slow, because hundreds of empty rooms are waiting to sleep. */
import { Schema } from "effect"
import { define } from "hostless/games"

const same = (state) => state

export default define({
  name: "heap",
  version: 1,
  tickRate: 1,
  ordering: "tick",
  seats: { min: 2, max: 2 },
  match: {
    Options: Schema.Struct({ number: Schema.Int }),
    defaults: { number: 0 },
    players: () => ({ min: 2, max: 2 }),
    absence: () => "forfeit",
    pauseWhenAway: false
  },
  ...process.env.HEAP_LIFETIME === "true" && { lifetime: { roomMs: 86_400_000 } },
  State: Schema.Struct({ moved: Schema.Array(Schema.Int) }),
  Input: Schema.Null,
  Action: Schema.Int,
  initial: () => ({ moved: [] }),
  join: same,
  leave: same,
  step: same,
  view: same,
  onAction: ({ moved }, _, seat) => ({ moved: [...moved, seat] }),
  outcome: ({ moved }) => ({
    standings: moved.map((seat) => ({ seat, score: 1 })),
    winner: moved[1] ?? null,
    over: moved.length === 2
  })
})
