/** A turn-based game whose leaderboard changes with FACTOR. */
import { game, Schema } from "hostless/games"

const factor = Number(process.env.FACTOR ?? 1)

export default game({
  name: "ranked",
  State: Schema.Struct({ taps: Schema.Int }),
  setup: () => ({ taps: 0 }),
  moves: { tap: (state) => void state.taps++ },
  Saved: Schema.Struct({ wins: Schema.Int }),
  savedDefaults: { wins: 0 },
  leaderboards: { wins: (saved) => saved.wins * factor }
})
