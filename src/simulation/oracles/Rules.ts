/** Checks a game's own rules at every call: they must be pure and deterministic, and return valid states. */
import { eventOf } from "../../core/Announcing.ts"
import { commandsOf, stateOf } from "../../core/Commands.ts"
import { effectOf } from "../../core/Outbox.ts"
import { reasonOf } from "../../core/Rules.ts"
import type { AnyGame } from "../../games/Game.ts"
import * as Mutations from "../../games/Mutations.ts"
import { againstLimit, contentCheck, sizeOf, snapshotBytesMax } from "../../games/StateProblems.ts"
import { Substitutes } from "../Substitutes.ts"

/** Not a round number, so that it changes the time in every unit. */
const laterMs = 98_765_432.1

/** Runs a function as if on a machine whose clocks show another time. */
const later = (run: () => unknown): unknown => {
  const substitutes = new Substitutes()
  for (const clock of [globalThis.Date, globalThis.performance]) {
    const nowMs = Math.round(clock.now() + laterMs)
    substitutes.put(clock, "now", () => nowMs)
  }
  try {
    return run()
  } finally {
    substitutes.restore()
  }
}

const describe = (thrown: unknown): string =>
  thrown instanceof Error ? (thrown.stack ?? thrown.message).split(/\n\s*/).slice(0, 2).join(", ") : String(thrown)

/** Returns the same game, which calls `fail` for every mistake in its rules. */
export const checked = (game: AnyGame, fail: (detail: string) => void): AnyGame => {
  const problemOf = contentCheck(game)

  const checkState = (name: string, state: unknown): void => {
    const problem = problemOf(state)
    if (problem !== null) return fail(`after ${name}, ${problem}`)
    const bytes = game.ordering === "tick" ? sizeOf(state) : 0
    if (bytes > snapshotBytesMax) fail(`after ${name}, the state is too large: it is ${againstLimit(bytes)}`)
  }

  const check = (name: string, rule: Mutations.Rule): Mutations.Rule => (state, ...rest) => {
    try {
      const { before, mutation, result } = Mutations.watch(name, (given) => rule(given, ...rest), state)
      if (mutation !== null) fail(mutation)
      if (["view", "privateView", "outcome"].includes(name) || reasonOf(result) !== null) return result
      checkState(name, stateOf(result))
      // A node would only refuse the move, or suspend the room.
      for (const command of commandsOf(result)) {
        if (command._tag === "emit") effectOf(game, command.effect)
        if (command._tag === "announce") eventOf(game, command)
      }
      const again = later(() => rule(before, ...rest))
      const path = Mutations.differenceOf(stateOf(result), stateOf(again))
        ?? (Mutations.differenceOf(commandsOf(result), commandsOf(again)) && "its effects")
      if (path !== null) {
        fail(
          `${name} gave two different values of ${path} for the same arguments. `
            + "Rules must not use Math.random, the time, or variables outside the state"
        )
      }
      return result
    } catch (thrown) {
      fail(`${name} threw ${describe(thrown)}`)
      throw thrown
    }
  }

  const initial = check("initial", game.initial.bind(game) as Mutations.Rule)
  return { ...Mutations.wrapRules(game, check), initial }
}
