/**
 * Detects rules that change their state in place. Comparing the state with a copy finds every change and its field.
 * Freezing the state is cheaper and finds the line, but misses bytes, and the writes of code that is not in strict mode.
 */
import { type Fields, narrowed, noFields } from "../core/data/checks/Counterparts.ts"
import { kindOf, stateDepthMax, statePath } from "../core/data/Plain.ts"
import { firstDifferences, isContainer } from "../core/data/StateHash.ts"
import { ruleOf } from "../core/room/context/RuleNames.ts"
import type { Transition } from "../core/room/Rules.ts"
import type { AnyGame } from "./Game.ts"

/** A rule that takes the state as its first argument. */
export type Rule = (state: unknown, ...rest: ReadonlyArray<unknown>) => unknown

/**
 * Replaces each of the game's rules. `name` is its path in the definition. A rule that `isTransition` returns a `Transition`,
 * and gets its `RuleCall` after the state.
 */
export const wrapRules = (game: AnyGame, wrap: (name: string, rule: Rule, isTransition: boolean) => Rule): AnyGame => {
  const transitions = new Map<string, Rule>()
  const transitionOf = (name: string): Rule =>
    transitions.get(name) ?? transitions.set(name, wrap(name, game.run as Rule, true)).get(name)!
  const { outcome, privateView, summary, view } = game
  return {
    ...game,
    run: (state, call, ...rest) => transitionOf(ruleOf(game, state, call))(state, call, ...rest) as Transition,
    view: wrap("view", view, false),
    outcome: wrap("scores", outcome, false) as AnyGame["outcome"],
    ...privateView && { privateView: wrap("privateView", privateView as Rule, false) },
    ...summary && { summary: wrap("summary", summary as Rule, false) }
  }
}

/** A deep copy of the plain data in a value. Anything else is shared. `finish` is applied to each array and record. */
export const copyOf = (
  value: unknown,
  finish: (copy: object) => object = (copy) => copy,
  copies: Map<object, object> = new Map(),
  depthLeft: number = stateDepthMax
): unknown => {
  if (value instanceof Uint8Array) return Uint8Array.prototype.slice.call(value)
  if (!isContainer(value) || kindOf(value) !== null || depthLeft === 0) return value
  // An object that occurs twice is copied once, which also ends cycles.
  const known = copies.get(value)
  if (known !== undefined) return known
  const copy = (Array.isArray(value) ? [...value] : { ...value }) as Record<string, unknown>
  copies.set(value, copy)
  for (const key of Object.keys(copy)) {
    if (typeof copy[key] === "object") copy[key] = copyOf(copy[key], finish, copies, depthLeft - 1)
  }
  return finish(copy)
}

/** The path of the first difference between two states, or null. */
export const differenceOf = (a: unknown, b: unknown): string | null => {
  try {
    const [first] = firstDifferences(a, b, 1)
    return first === undefined ? null : statePath(first.path.split("/").slice(1))
  } catch {
    // The state is circular, which the check of its content reports.
    return null
  }
}

/** Objects that are frozen together with everything in them. */
const frozen = new WeakSet<object>()

/** Freezes the arrays and records in a value. It skips those that are frozen already, fastest if `before` has them too. */
export const freeze = (value: unknown, before?: unknown, depthLeft: number = stateDepthMax): void => {
  if (!isContainer(value) || frozen.has(value) || kindOf(value) !== null || depthLeft === 0) return
  const known = frozen.has(before as object) ? before as Fields : noFields
  frozen.add(Object.freeze(value))
  if (Array.isArray(value)) {
    for (const part of Array.isArray(known) ? narrowed(known, value).fresh : value) {
      freeze(part, undefined, depthLeft - 1)
    }
  } else for (const key of Object.keys(value)) freeze((value as Fields)[key], known[key], depthLeft - 1)
}

/** Whether this is the error that V8 throws for a write to a frozen object. */
export const isFrozenWrite = (thrown: unknown): thrown is TypeError =>
  thrown instanceof TypeError && /read only property|is not extensible|Cannot delete property/.test(thrown.message)

/** The error's stack, from the first frame that has a line number. Built-in functions such as `push` have none. */
export const framesOf = ({ stack = "" }: Error): ReadonlyArray<string> =>
  Array.from(stack.matchAll(/^\s+(at .*:\d+:\d+\)?)$/gm), ([, frame]) => frame!)

/** Runs the rule on a frozen copy, so that it throws at the offending line. */
const locate = (run: (state: unknown) => unknown, state: unknown): ReadonlyArray<string> => {
  try {
    run(copyOf(state, Object.freeze))
    return []
  } catch (thrown) {
    return isFrozenWrite(thrown) ? framesOf(thrown) : []
  }
}

export const describe = (rule: string, path: string, line: string | undefined): string =>
  `${rule} mutated ${path} in place${line === undefined ? "" : `, ${line}`}`

export interface Watched {
  readonly result: unknown
  /** A copy of the state from before the call. */
  readonly before: unknown
  /** Names the rule, the field and, if possible, the line that mutated the state. Null if the state is unchanged. */
  readonly mutation: string | null
  /** The stack at that line. Empty if it is unknown. */
  readonly frames: ReadonlyArray<string>
}

/** Runs a rule and checks that it leaves its state unchanged. */
export const watch = (name: string, run: (state: unknown) => unknown, state: unknown): Watched => {
  const before = copyOf(state)
  const result = run(state)
  const path = differenceOf(before, state)
  if (path === null) return { result, before, mutation: null, frames: [] }
  const frames = locate(run, before)
  return { result, before, mutation: describe(name, path, frames[0]), frames }
}
