/**
 * Finds the mistakes that plain objects allow, for `testRoom`, the dev server and `simulate`. The pass copies what a rule inserts,
 * which keeps later rules away from a constant, but not the rule itself. So that rule runs again with all that it has inserted
 * frozen. The objects that it creates are new in the second run, and only a write to an older one throws.
 */
import { statePath } from "../../core/data/Plain.ts"
import { isContainer } from "../../core/data/StateHash.ts"
import { replace, scoped } from "../../core/host/faults/Replacements.ts"
import type { Transition } from "../../core/room/Rules.ts"
import type { AnyGame } from "../Game.ts"
import { differenceOf, framesOf, isFrozenWrite, type Rule, wrapRules } from "../Mutations.ts"
import type { Copied } from "./Pass.ts"
import { ruleWatch, type Watcher } from "./RuleWatch.ts"

type Path = ReadonlyArray<string>

/** Calls `visit` for each object of a twin, parents first. The path is valid only during that call. */
const walk = (value: unknown, path: Array<string>, visit: (object: object, path: Path) => void): void => {
  if (typeof value !== "object" || value === null) return
  visit(value, path)
  if (!isContainer(value)) return
  for (const [key, part] of Array.isArray(value) ? value.entries() : Object.entries(value)) {
    if (typeof part !== "object") continue
    path.push(String(key))
    walk(part, path, visit)
    path.pop()
  }
}

/** One run of a rule. */
class Run implements Watcher {
  hasInserted = false
  /** The first two places of one object. */
  alias: readonly [string, string] | null = null
  /** Where a comparator has drawn a random number. */
  sortedAt: string | null = null
  /** What a rule on a twin has thrown. Other rules get the state itself, which a tool may have frozen. */
  thrownOnTwin: unknown = null
  private comparisons = 0

  settled(name: string, twin: unknown, copied: ReadonlyArray<Copied>): void {
    if (!copied.some(({ isInserted }) => isInserted)) return
    this.hasInserted = true
    const sources = new Map(copied.map(({ copy, source }) => [copy, source]))
    const outside = new Set(sources.values())
    const places = new Map<object, Path>()
    const shown = (path: Path): string => statePath(path).replace("state", name)
    walk(twin, [], (object, path) => {
      const wasCopied = outside.delete(object)
      const source = sources.get(object) ?? (wasCopied ? object : null)
      if (source === null) return
      const first = places.get(source)
      // A constant is frozen by now, and nobody expects a change to reach all its places.
      if (first === undefined) places.set(source, [...path])
      else if (source instanceof Uint8Array || !Object.isFrozen(source)) this.alias ??= [shown(first), shown(path)]
    })
    for (const source of outside) if (isContainer(source)) Object.freeze(source)
  }

  threw(thrown: unknown): void {
    this.thrownOnTwin = thrown
  }

  drew(): void {
    if (this.comparisons === 0 || this.sortedAt !== null) return
    // The comparator is the last frame before the wrapper in `watchComparators`.
    const limit = Error.stackTraceLimit
    Error.stackTraceLimit = 20
    const frames = framesOf(new Error())
    Error.stackTraceLimit = limit
    this.sortedAt = frames[frames.findIndex((frame) => frame.includes("watchedComparator")) - 1] ?? "at an unknown line"
  }

  of(rule: () => unknown): unknown {
    return scoped(() => {
      replace(ruleWatch, "watcher", this)
      this.watchComparators()
      return rule()
    })
  }

  private watchComparators(): void {
    const watched = (compare: (a: unknown, b: unknown) => number) =>
      Object.defineProperty(
        (a: unknown, b: unknown): number => {
          this.comparisons++
          try {
            return compare(a, b)
          } finally {
            this.comparisons--
          }
        },
        "name",
        { value: "watchedComparator" }
      )
    const handler: ProxyHandler<Rule> = {
      apply: (sort, list, [compare]) =>
        Reflect.apply(sort, list, [typeof compare === "function" ? watched(compare) : compare])
    }
    for (const name of ["sort", "toSorted"]) {
      const sort: Rule | undefined = Reflect.get(Array.prototype, name)
      if (sort !== undefined) replace(Array.prototype, name, new Proxy(sort, handler))
    }
  }
}

/** The first run has printed everything already. */
const quietly = (run: () => unknown): unknown =>
  scoped(() => {
    for (const name of ["debug", "dir", "error", "info", "log", "table", "trace", "warn"]) {
      replace(console, name, () => {})
    }
    return run()
  })

const changedConstant = (rule: string, cause: TypeError): TypeError => {
  const frames = framesOf(cause)
  const error = new TypeError(
    `${rule} changes an object from outside its state, such as a constant, ${frames[0] ?? "at an unknown line"}. `
      + "Every room would see that change. Copy the object first, as in structuredClone(CARDS).",
    { cause }
  )
  error.stack = [String(error), ...frames].join("\n    ")
  return error
}

const runOnce = (name: string, run: Run, rule: () => unknown): unknown => {
  try {
    return run.of(rule)
  } catch (thrown) {
    throw isFrozenWrite(thrown) && (thrown === run.thrownOnTwin || name === "setup")
      ? changedConstant(name, thrown)
      : thrown
  }
}

const wrapTransitions = (game: AnyGame, call: (name: string, rule: () => unknown) => unknown): AnyGame =>
  wrapRules(game, (name, rule, isTransition) => isTransition ? (...given) => call(name, () => rule(...given)) : rule)

/** The same game, whose rules freeze what they insert. It is for a caller that runs each rule twice anyway. */
export const freezing = (game: AnyGame): AnyGame =>
  wrapTransitions(game, (name, rule) => runOnce(name, new Run(), rule))

/** The same game, whose rules throw if they change a constant, and report each lesser mistake once. */
export const checking = (game: AnyGame, warn: (message: string) => void): AnyGame => {
  const reported = new Set<string>()
  const report = (mistake: string, message: string): void => {
    if (reported.size < reported.add(mistake).size) warn(message)
  }
  return wrapTransitions(game, (name, rule) => {
    const first = new Run()
    const result = runOnce(name, first, rule)
    if (first.sortedAt !== null) {
      report(
        `${name} sorts`,
        `${name} draws a random number in a comparator, ${first.sortedAt}. JavaScript engines sort in different ways, `
          + "so nodes can drift apart. Use ctx.random.shuffle instead."
      )
    }
    if (!first.hasInserted) return result
    const second = new Run()
    let again = result
    try {
      again = quietly(() => second.of(rule))
    } catch (thrown) {
      // Any other failure comes from a variable outside the state, and production would not have run the rule again.
      if (isFrozenWrite(thrown)) throw changedConstant(name, thrown)
    }
    const path = differenceOf((result as Transition).state, (again as Transition).state)
    if (path !== null) {
      throw new TypeError(
        `${name} gave two different values of ${path} when it ran again, so it changes or reads a variable outside its state, `
          + "as CARDS.pop() does. Every room would see that change. Keep such a value in the state."
      )
    }
    if (second.alias !== null) {
      const [one, other] = second.alias
      report(
        `${name} ${one} ${other}`.replace(/\d+/g, ""),
        `${name} leaves one object in two places, ${one} and ${other}. Later rules find two separate copies, which `
          + "=== and indexOf tell apart. Store an id in one of the places, or a copy."
      )
    }
    return result
  })
}
