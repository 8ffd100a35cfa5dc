import { Schema } from "effect"
import { define, refuse } from "hostless/games"

const State = Schema.Struct({ turn: Schema.Int })
declare const addCoins: (state: typeof State.Type, seat: number, coins: number) => typeof State.Type

const rules = {
  name: "shop",
  version: 1,
  tickRate: 1,
  ordering: "tick",
  seats: { min: 1, max: 2 },
  State,
  Input: Schema.Null,
  initial: () => ({ turn: 1 }),
  join: (state: typeof State.Type) => state,
  leave: (state: typeof State.Type) => state,
  step: (state: typeof State.Type) => state,
  view: (state: typeof State.Type) => state,
  outcome: () => ({ standings: [], winner: null, over: false })
} as const

define({
  ...rules,
  Command: Schema.Struct({ account: Schema.String, coins: Schema.Int }),
  onCommand: (state, { account, coins }, { players, stage }) => {
    const player = players.find(({ id }) => id === account)
    if (!player || stage !== "playing") return refuse("This account is not playing.")
    return addCoins(state, player.seat, coins)
  }
})

define({
  ...rules,
  Summary: Schema.Literal("your turn", "waiting"),
  summary: (state, seat) => state.turn === seat ? "your turn" : "waiting"
})
