/**
 * During development, makes a rule that mutates its state throw, with the stack of the offending line. Clients are sent
 * only what differs from the previous state, so they would never see such a change.
 */
import type { AnyGame } from "../../games/Game.ts"
import * as Mutations from "../../games/Mutations.ts"

/** The share of the time that comparing states may take. The other calls get a frozen state. */
const timeShareMax = 0.05
/** Unused time is saved up to this amount. */
const savedMsMax = 250

const errorAt = (mutation: string, frames: ReadonlyArray<string>): TypeError => {
  const error = new TypeError(`${mutation}. Return a changed copy instead, as in { ...state, score: state.score + 1 }.`)
  error.stack = [String(error), ...frames].join("\n    ")
  return error
}

export const watching = (game: AnyGame, now: () => number = () => performance.now()): AnyGame => {
  let savedMs = savedMsMax
  let savedAtMs = now()
  let lastFrozen: unknown

  const call = (name: string, run: (state: unknown) => unknown, state: unknown): unknown => {
    const startMs = now()
    savedMs = Math.min(savedMsMax, savedMs + (startMs - savedAtMs) * timeShareMax)
    savedAtMs = startMs
    if (savedMs <= 0) {
      Mutations.freeze(state, lastFrozen)
      lastFrozen = state
      return run(state)
    }
    const { frames, mutation, result } = Mutations.watch(name, run, state)
    savedMs -= now() - startMs
    if (mutation !== null) throw errorAt(mutation, frames)
    return result
  }

  return Mutations.wrapRules(game, (name, rule) => (state, ...rest) => {
    try {
      return call(name, (given) => rule(given, ...rest), state)
    } catch (thrown) {
      if (!Mutations.isFrozenWrite(thrown)) throw thrown
      const frames = Mutations.framesOf(thrown)
      throw errorAt(`${name} mutated the state in place (${thrown.message}), ${frames[0]}`, frames)
    }
  })
}
