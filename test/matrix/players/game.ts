/** Two against two, with saved wins and a rated queue. Any player can end a match for a team. */
import { Schema } from "effect"
import { game, move } from "../../../src/entries/games.ts"

export const Doubles = game({
  name: "doubles",
  tickRate: 4,
  players: { min: 4, max: 4 },
  queue: { teams: 2, rated: true },
  State: Schema.Record({ key: Schema.String, value: Schema.Int }),
  Saved: Schema.Struct({ wins: Schema.Int, games: Schema.Int, secret: Schema.String }),
  savedDefaults: { wins: 0, games: 0, secret: "" },
  setup: (ctx) => Object.fromEntries(ctx.players.map(({ seat }) => [seat, ctx.saved(seat).wins])),
  moves: {
    win: move(Schema.Int, (_state, team, ctx) => {
      ctx.end({ winners: ctx.players.filter((one) => one.team === team).map(({ seat }) => seat) })
    })
  },
  bot: () => null,
  settle: (saved, result, seat) => {
    saved.games++
    if (result.winners.includes(seat)) saved.wins++
  },
  leaderboards: { wins: (saved) => saved.wins }
})

export const doublesWith = (changes: object): typeof Doubles =>
  game({ ...Doubles.definition, ...changes } as never) as never
