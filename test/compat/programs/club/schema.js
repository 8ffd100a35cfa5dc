/** The real-time game. */
import { Schema } from "hostless/games"
import { club } from "./rules.js"

const library = {
  Int: Schema.Int,
  Text: Schema.String.pipe(Schema.maxLength(80)),
  list: Schema.Array,
  struct: Schema.Struct,
  wrap: (/** @type {unknown} */ schema) => schema
}

export default club("club-schema", library, {
  Input: Schema.Struct({ push: Schema.Int.pipe(Schema.between(0, 255)), side: Schema.Literal("left", "right") }),
  /**
   * @param {{ lines: Array<string> }} state
   * @param {ReadonlyArray<{ seat: number, input: { push: number, side: string } }>} inputs
   * @param {import("hostless/games").Context} ctx
   */
  step: (state, inputs, ctx) => {
    for (const { input: { push, side } } of inputs) {
      state.lines.push(`pushed ${push} ${side} (${ctx.random.int(1, 1_000_000)})`)
    }
  }
})
