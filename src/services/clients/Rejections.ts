/** Counts invalid messages from clients. The gateway increments it and the status reads it. */
import { Context, Effect, Layer } from "effect"

export class Rejections extends Context.Tag("hostless/Rejections")<
  Rejections,
  { readonly add: () => void; readonly count: Effect.Effect<number> }
>() {
  static readonly layer: Layer.Layer<Rejections> = Layer.sync(Rejections, () => {
    let count = 0
    return { add: () => void count++, count: Effect.sync(() => count) }
  })
}
