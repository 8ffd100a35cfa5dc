import { game, move, Schema } from "hostless/games"

const Team = Schema.Literal("red", "blue")
const Teams = Schema.Record({ key: Schema.String, value: Team })

export default game({
  players: { min: 2, max: 8 },
  Options: Schema.Struct({ rounds: Schema.Int.pipe(Schema.between(1, 9)) }),
  defaults: { rounds: 3 },
  lobby: {
    State: Schema.Struct({ teams: Teams }),
    setup: () => ({ teams: {} }),
    moves: {
      team: move(Team, (lobby, team, ctx) => {
        lobby.teams[ctx.seat] = team
      }),
      rounds: move(Schema.Int, (_lobby, rounds, ctx) => ctx.setOptions({ rounds })),
      start: (_lobby, ctx) => ctx.seat === ctx.players[0]!.seat ? ctx.start() : ctx.refuse("Ask the first player.")
    }
  },
  State: Schema.Struct({ teams: Teams, roundsLeft: Schema.Int }),
  setup: (ctx) => ({ teams: ctx.lobby.teams, roundsLeft: ctx.options.rounds })
})
