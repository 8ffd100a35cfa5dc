import { game, Schema } from "hostless/games"

export default game({
  name: "tug",
  players: { min: 4, max: 4 },
  queue: { teams: 2, rated: true },
  State: Schema.Struct({ rope: Schema.Int }),
  setup: () => ({ rope: 0 }),
  moves: {
    pull: (state, ctx) => {
      const { team } = ctx.player(ctx.seat)
      state.rope += team === 1 ? -1 : 1
      if (Math.abs(state.rope) < 10) return
      ctx.end({ winners: ctx.players.filter((player) => player.team === team).map(({ seat }) => seat) })
    }
  },

  Saved: Schema.Struct({ wins: Schema.Int }),
  savedDefaults: { wins: 0 },
  settle: (saved, result, seat) => {
    if (result.winners.includes(seat)) saved.wins++
  },
  mergeSaved: (saved, guest) => {
    saved.wins += guest.wins
  },
  leaderboards: { wins: (saved) => saved.wins }
})
