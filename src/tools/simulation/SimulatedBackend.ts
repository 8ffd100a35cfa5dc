/** Stands in for a server file: it is slow, sometimes fails, and answers with random values of the game's schema. */
import { Arbitrary, Duration, Effect, FastCheck } from "effect"
import { source } from "../../core/data/Random.ts"
import type { AnyGame } from "../../games/Game.ts"
import { foreignOf } from "../../protocol/ForeignMark.ts"
import { type Attempt, EffectError, type EffectHandlerService } from "../../services/host/EffectHandler.ts"
import { Values } from "./moves/Values.ts"
import type { Chance } from "./time/Chance.ts"

export interface BackendObserver {
  readonly attempted: (content: unknown, attempt: Attempt) => void
  /** The effect has been handled, or has failed for good. */
  readonly concluded: (key: string) => void
}

const latencyMsMax = 80
/** Later attempts succeed, so that a run can demand that every effect ends in time. */
const failingAttemptsMax = 2

/** `Arbitrary` sees a foreign schema as a filter on unknown data, and would search for ever. */
const answersOf = (game: AnyGame): ((seed: number) => unknown) | null => {
  if (game.Answer === undefined) return null
  if (foreignOf(game.Answer.ast) !== undefined) {
    const values = new Values(game)
    return (seed) => values.answer(source(seed))
  }
  const answers = Arbitrary.make(game.Answer)
  return (seed) => FastCheck.sample(answers, { numRuns: 1, seed })[0]
}

export const handlerOf = (game: AnyGame, chance: Chance, observer: BackendObserver): EffectHandlerService => {
  const answerFor = answersOf(game)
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
    if (answerFor === null) return undefined
    const answer = answerFor(chance.below(2 ** 31))
    return answer !== undefined
      ? answer
      : yield* new EffectError({ reason: "refused", detail: "No valid answer was found." })
  })
  return { onEffect: handle, onMatchEnd: handle }
}
