/**
 * A tab stores plain ticks only once a second while another node holds them too. Alone it stores each tick before showing
 * it, because a closing tab gets no time for a last write, and every reload would lose play.
 */
import { Effect, Layer } from "effect"
import { mayIdle } from "../../core/room/Stepless.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { FailureDetector } from "../../services/network/FailureDetector.ts"
import { TickDeferral } from "../journal/TickDeferral.ts"

interface DeferredTicks {
  /** Goes below the journal. */
  readonly before: Layer.Layer<TickDeferral>
  /** Goes above the engine. */
  readonly after: Layer.Layer<never, never, CurrentGame | FailureDetector>
}

export const make = (): DeferredTicks => {
  const off = Effect.unsafeMakeLatch(true)
  let isOn = false
  const watch = Effect.gen(function*() {
    // Such a game has too few ticks to gain anything.
    if (mayIdle(yield* CurrentGame)) return
    const detector = yield* FailureDetector
    yield* detector.watch(() =>
      Effect.flatMap(detector.health, (peers) => {
        isOn = [...peers.values()].some(({ leaving, state }) => state === "up" && !leaving)
        return isOn ? off.close : off.open
      })
    )
  })
  return {
    before: Layer.succeed(TickDeferral, { isOn: () => isOn, whenOff: off.await }),
    after: Layer.scopedDiscard(watch)
  }
}
