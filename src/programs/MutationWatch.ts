/**
 * During development, reports the first time that a rule mutates its state. Clients are sent only what differs from the
 * previous state, so they would never see such a change. From then on the rules get copies, and the game stays playable.
 */
import type { AnyGame } from "../games/Game.ts"
import * as Mutations from "../games/Mutations.ts"

/** The share of the time that checked calls may take. With a large state, only some calls are checked. */
const timeShareMax = 0.1
/** Unused time is saved up to this amount, so that a pause does not suspend the checks. */
const savedMsMax = 250

export const watching = (game: AnyGame, report: (message: string) => void): AnyGame => {
  let hasMutated = false
  let [savedMs, savedAtMs] = [savedMsMax, performance.now()]
  return Mutations.wrapRules(game, (name, rule) => (state, ...rest) => {
    if (hasMutated) return rule(Mutations.copyOf(state), ...rest)
    const nowMs = performance.now()
    savedMs = Math.min(savedMsMax, savedMs + (nowMs - savedAtMs) * timeShareMax)
    savedAtMs = nowMs
    if (savedMs <= 0) return rule(state, ...rest)
    const { mutation, result } = Mutations.watch(name, (given) => rule(given, ...rest), state)
    savedMs -= performance.now() - nowMs
    if (mutation !== null) {
      hasMutated = true
      report(`${mutation}. Rules must return a changed copy instead, as in { ...state, score: state.score + 1 }.`)
    }
    return result
  })
}
