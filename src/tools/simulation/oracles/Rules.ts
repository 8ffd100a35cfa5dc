/** Checks a game's own rules at every call: they must be pure and deterministic, and return valid states. */
import { changeGuard } from "../../../core/data/checks/ChangeValidation.ts"
import { growthOf } from "../../../core/data/checks/Growth.ts"
import { stateDepthMax } from "../../../core/data/Plain.ts"
import { isContainer } from "../../../core/data/StateHash.ts"
import { asStored } from "../../../core/data/StoredForm.ts"
import { describe } from "../../../core/data/text/Thrown.ts"
import { eventOf } from "../../../core/room/Announcing.ts"
import { checkInvariant } from "../../../core/room/GameInvariant.ts"
import { effectOf } from "../../../core/room/Outbox.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { Transition } from "../../../core/room/Rules.ts"
import { FrozenCopies, leavesIntact } from "../../../games/FrozenCopies.ts"
import type { AnyGame } from "../../../games/Game.ts"
import * as Mutations from "../../../games/Mutations.ts"
import { againstLimit, contentCheck, sizeOf, snapshotBytesMax } from "../../../games/StateProblems.ts"
import { freezing } from "../../../games/twin/TwinChecks.ts"
import { withGameFrame } from "../GameFrame.ts"
import { Substitutes } from "../Substitutes.ts"

/** A prime, so that the sweeps fall on every kind of call. */
const sweepEveryCalls = 1_021

type Run = (state: unknown) => unknown

interface Call {
  readonly result: unknown
  /** The result of a second call, which has a copy of the state. */
  readonly again: () => unknown
}

/**
 * Finds rules that mutate their state. A small state is copied before every call and compared after it.
 *
 * That would cost hundreds of times the rules of a large game. There, every rule also runs on a frozen copy, where a
 * write throws. Some writes do not: those of `Reflect.set` or outside strict mode, and those through a reference that the
 * rules have kept. So each object is also compared with its copy when it leaves the state, and the others in `sweep`.
 */
class Purity {
  isLarge = false
  private readonly copies = new FrozenCopies()
  /** The states since the last sweep that have no successor. */
  private readonly newest = new Set<unknown>()
  private calls = 0

  constructor(private readonly fail: (detail: string) => void) {}

  /** Calls a rule. `rerun` is the same rule, for the second call. */
  call(name: string, state: unknown, run: Run, rerun: Run): Call {
    if (!this.isLarge) {
      const { before, mutation, result } = Mutations.watch(name, run, state)
      if (mutation !== null) this.fail(mutation)
      return { result, again: () => rerun(before) }
    }
    const isDue = ++this.calls % sweepEveryCalls === 0
    if (isDue || !this.copies.has(state)) this.newest.add(state)
    const copy = this.copies.of(state)
    const result = run(state)
    if (!this.copies.hasSameBytes(state, copy)) this.compare(name, state)
    try {
      const second = rerun(copy)
      return { result, again: () => second }
    } catch (thrown) {
      this.compare(name, state, Mutations.isFrozenWrite(thrown) ? Mutations.framesOf(thrown)[0] : undefined)
      // A rule may write what is there already, or take its change back.
      return { result, again: () => rerun(Mutations.copyOf(copy)) }
    } finally {
      if (isDue) this.sweep()
    }
  }

  /** The path at which the states that two calls have returned for `state` differ, or null. */
  differenceOf(state: unknown, next: unknown, again: unknown): string | null {
    if (!this.isLarge) return Mutations.differenceOf(next, again)
    const copy = this.copies.of(state)
    this.newest.delete(state)
    this.newest.add(next)
    const path = Mutations.differenceOf(this.copies.of(next, state), again)
    if (path !== null || !leavesIntact(state, copy, next)) this.compare("a rule", state)
    return path
  }

  sweep(): void {
    for (const state of this.newest) this.compare("a rule", state)
    this.newest.clear()
  }

  private compare(name: string, state: unknown, line?: string): void {
    const path = Mutations.differenceOf(this.copies.of(state), state)
    if (path !== null) this.fail(Mutations.describe(name, path, line))
  }
}

/** Checks a game's own invariant on the states that nodes reach. */
export const invariantCheck = (game: AnyGame, fail: (detail: string) => void) => (state: RoomState): void => {
  // After an upgrade, a state has another shape.
  if (game.invariant === undefined || (state.rules?.version ?? game.version) !== game.version) return
  try {
    checkInvariant(game, state)
  } catch (thrown) {
    fail(`invariant failed: ${describe(thrown, 0).replace(/^Error: /, "")}`)
  }
}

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

const summaryOf = (thrown: unknown): string =>
  thrown instanceof Error
    ? withGameFrame(String(thrown).split("\n")[0]!, thrown.stack ?? "")
    : String(thrown)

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

  const check = (name: string, rule: Mutations.Rule, givesState: boolean): Mutations.Rule => (state, ...rest) => {
    try {
      const run = (given: unknown): unknown => rule(given, ...rest)
      const call = purity.call(name, state, run, givesState ? (copy) => later(() => run(copy)) : run)
      const result = call.result as Transition
      if (!givesState || result.refusal !== null) return result
      checkState(name, asStored(result.state, state), state)
      // A node would only refuse the move, or suspend the room.
      for (const command of result.commands) {
        if (command._tag === "emit") effectOf(game, command.effect)
        if (command._tag === "announce") eventOf(game, command)
      }
      const again = call.again() as Transition
      const path = purity.differenceOf(state, result.state, again.state)
        ?? (Mutations.differenceOf(result.commands, again.commands) && "its effects")
      if (path !== null) {
        fail(
          `${name} gave two different values of ${path} for the same arguments. `
            + "Rules must not use performance.now, or variables outside the state"
        )
      }
      return result
    } catch (thrown) {
      fail(`${name} threw ${summaryOf(thrown)}`)
      throw thrown
    }
  }

  return { game: Mutations.wrapRules(freezing(game), check), finish: () => purity.sweep() }
}
