/** Stands in for a server file: it is slow, sometimes fails, and answers with random values of the game's schema. */
import { Arbitrary, Duration, Effect, FastCheck } from "effect"
import type { AnyGame } from "../games/Game.ts"
import { type Attempt, EffectError, type EffectHandlerService } from "../services/EffectHandler.ts"
import type { Chance } from "./time/Chance.ts"

export interface BackendObserver {
  readonly attempted: (content: unknown, attempt: Attempt) => void
  /** The effect has been handled, or has failed for good. */
  readonly concluded: (key: string) => void
}

const latencyMsMax = 80
/** Later attempts succeed, so that a run can demand that every effect ends in time. */
const failingAttemptsMax = 2

export const handlerOf = (game: AnyGame, chance: Chance, observer: BackendObserver): EffectHandlerService => {
  const answers = game.Answer && Arbitrary.make(game.Answer)
  const handle = Effect.fnUntraced(function*(content: unknown, attempt: Attempt) {
    observer.attempted(content, attempt)
    yield* Effect.sleep(Duration.millis(chance.below(latencyMsMax)))
    if (attempt.attempt <= failingAttemptsMax && chance.happens(0.2)) {
      return yield* new EffectError({ reason: "failed", detail: "the simulated backend is down" })
    }
    observer.concluded(attempt.key)
    // The last resort also covers a schema whose random values are seldom plain data.
    if (attempt.attempt > failingAttemptsMax || chance.happens(0.05)) {
      return yield* new EffectError({ reason: "refused", detail: "The simulated backend has refused." })
    }
    return answers && FastCheck.sample(answers, { numRuns: 1, seed: chance.below(2 ** 31) })[0]
  })
  return { onEffect: handle, onMatchEnd: handle }
}
