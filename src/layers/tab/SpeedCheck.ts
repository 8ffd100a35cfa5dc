/** Marks the card of a slow tab. The device may only have been busy, so the check is repeated until it passes. */
import { Effect, Layer } from "effect"
import { errand } from "../../services/node/Organs.ts"
import { PageThread } from "../../services/tab/PageThread.ts"
import { Directory } from "./Directory.ts"

/** The pause between two checks doubles. */
const pausesMs = { first: 1_000, most: 120_000 }

const check = Effect.gen(function*() {
  const [directory, page] = [yield* Directory, yield* PageThread]
  for (let pauseMs = pausesMs.first; yield* page.isSlow; pauseMs = Math.min(2 * pauseMs, pausesMs.most)) {
    directory.set({ isSlow: true })
    yield* Effect.sleep(pauseMs)
  }
  directory.set({ isSlow: undefined })
})

export const layer: Layer.Layer<never, never, Directory> = Layer.scopedDiscard(errand("speed check", check))
