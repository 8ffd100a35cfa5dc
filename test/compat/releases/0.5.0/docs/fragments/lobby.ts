import { Schema } from "effect"
import { define, refuse, removePlayer, setOptions } from "hostless/games"

const Action = Schema.Union(
  Schema.TaggedStruct("team", { team: Schema.Literal("red", "blue") }),
  Schema.TaggedStruct("rounds", { rounds: Schema.Int }),
  Schema.TaggedStruct("remove", { seat: Schema.Int })
)

export const Teams = define({
  name: "teams",
  version: 1,
  tickRate: 10,
  ordering: "tick",
  seats: { min: 2, max: 8 },
  State: Schema.Struct({ teams: Schema.Record({ key: Schema.String, value: Schema.String }) }),
  Input: Schema.Null,
  Action,
  match: {
    Options: Schema.Struct({ rounds: Schema.Int.pipe(Schema.between(1, 9)) }),
    defaults: { rounds: 3 },
    players: () => ({ min: 2, max: 8 }),
    absence: () => "forfeit",
    lateJoin: true
  },
  onLobbyAction: (state, action, seat, lobby) => {
    if (action._tag === "team") return { ...state, teams: { ...state.teams, [seat]: action.team } }
    if (seat !== lobby.seats[0]) return refuse("Only the first player can do that.")
    return action._tag === "rounds" ? setOptions(state, { rounds: action.rounds }) : removePlayer(state, action.seat)
  },
  initial: (_seed, _options, _secret, lobby) => ({ teams: lobby?.teams ?? {} }),
  onAction: () => refuse("The match has begun."),
  join: (state) => state,
  leave: (state) => state,
  view: (state) => state,
  outcome: () => ({ standings: [], winner: null, over: false })
})
