/** Checks a game's own rules at every call: they must be pure and deterministic, and return valid states. */
import { eventOf } from "../../core/Announcing.ts"
import { changeGuard } from "../../core/checks/ChangeValidation.ts"
import { growthOf } from "../../core/checks/Growth.ts"
import { commandsOf, normalised, stateOf } from "../../core/Commands.ts"
import { effectOf } from "../../core/Outbox.ts"
import { stateDepthMax } from "../../core/Plain.ts"
import { reasonOf } from "../../core/Rules.ts"
import { isContainer } from "../../core/StateHash.ts"
import type { AnyGame } from "../../games/Game.ts"
import * as Mutations from "../../games/Mutations.ts"
import { againstLimit, contentCheck, sizeOf, snapshotBytesMax } from "../../games/StateProblems.ts"
import { Substitutes } from "../Substitutes.ts"
import { Purity } from "./Purity.ts"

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

/** From this size on, only the changes of a game's states are checked. */
const largeBytesMin = 4 * 1024

/** Returns the same game, which calls `fail` for every mistake in its rules. Call `finish` at the end of the run. */
export const checked = (
  game: AnyGame,
  fail: (detail: string) => void
): { readonly game: AnyGame; readonly finish: () => void } => {
  const problemOf = contentCheck(game)
  const purity = new Purity(fail)
  const bytesMax = game.ordering === "tick" ? snapshotBytesMax : Infinity
  /** An upper bound on the size of each large state that is valid. */
  const bounds = new WeakMap<object, number>()

  /** Null unless the changes alone show that the state is valid. */
  const boundOf = (state: unknown, before: unknown): number | null => {
    const known = bounds.get(before as object)
    if (known === undefined) return null
    const bytes = known + growthOf(state, before, stateDepthMax)
    try {
      return bytes <= bytesMax && changeGuard(game.State)(state, before) ? bytes : null
    } catch {
      return null
    }
  }

  const checkState = (name: string, state: unknown, before: unknown): void => {
    const bound = boundOf(state, before)
    const problem = bound === null ? problemOf(state) : null
    if (problem !== null) return fail(`after ${name}, ${problem}`)
    const bytes = bound ?? sizeOf(state)
    if (bytes > bytesMax) return fail(`after ${name}, the state is too large: it is ${againstLimit(bytes)}`)
    purity.isLarge ||= bytes >= largeBytesMin
    if (purity.isLarge && isContainer(state)) bounds.set(state, bytes)
  }

  const check = (name: string, rule: Mutations.Rule): Mutations.Rule => (state, ...rest) => {
    try {
      const givesState = name === "initial" || Mutations.transitions.includes(name)
      const run = (given: unknown): unknown => rule(given, ...rest)
      const call = purity.call(name, state, run, givesState ? (copy) => later(() => run(copy)) : run)
      const { result } = call
      if (!givesState || reasonOf(result) !== null) return result
      checkState(name, stateOf(normalised(result, state)), state)
      // A node would only refuse the move, or suspend the room.
      for (const command of commandsOf(result)) {
        if (command._tag === "emit") effectOf(game, command.effect)
        if (command._tag === "announce") eventOf(game, command)
      }
      const again = call.again()
      const path = purity.differenceOf(state, stateOf(result), stateOf(again))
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
  return { game: { ...Mutations.wrapRules(game, check), initial }, finish: () => purity.sweep() }
}
