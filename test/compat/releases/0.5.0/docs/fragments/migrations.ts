import { Schema } from "effect"
import { type AnyGame, define } from "hostless/games"

declare const rules: Pick<
  AnyGame,
  "Input" | "initial" | "join" | "leave" | "name" | "ordering" | "outcome" | "seats" | "step" | "tickRate" | "view"
>

export default define({
  ...rules,
  version: 3,
  State: Schema.Struct({ scores: Schema.Record({ key: Schema.String, value: Schema.Int }), jokers: Schema.Int }),
  migrations: {
    1: (old) => ({ ...old, jokers: 0 }), // version 1 to 2
    2: ({ points, ...rest }) => ({ ...rest, scores: points }) // version 2 to 3
  }
})
