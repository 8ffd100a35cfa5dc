/** A code block from docs/wire.md, with the declarations needed to type-check it. */
import { Schema } from "effect"
import { Wire } from "hostless/games"

const Player = Schema.Struct({
  x: Schema.Number.annotations(Wire.fixed({ min: 0, max: 600, step: 1 / 64 })),
  name: Schema.String.annotations(Wire.rare)
})

export { Player }
