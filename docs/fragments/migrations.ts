import { game } from "hostless/games"
import { z } from "zod"

export default game({
  version: 3,
  State: z.object({ scores: z.record(z.string(), z.int()), jokers: z.int() }),
  setup: () => ({ scores: {}, jokers: 0 }),
  migrations: {
    1: (old) => ({ ...old, jokers: 0 }), // version 1 to 2
    2: ({ points, ...rest }) => ({ ...rest, scores: points }) // version 2 to 3
  }
})
