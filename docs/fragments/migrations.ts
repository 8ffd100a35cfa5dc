import { game, Schema } from "hostless/games"

export default game({
  version: 3,
  State: Schema.Struct({ scores: Schema.Record({ key: Schema.String, value: Schema.Int }), jokers: Schema.Int }),
  setup: () => ({ scores: {}, jokers: 0 }),
  migrations: {
    1: (old) => ({ ...old, jokers: 0 }), // version 1 to 2
    2: ({ points, ...rest }) => ({ ...rest, scores: points }) // version 2 to 3
  }
})
