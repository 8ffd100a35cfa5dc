/**
 * Warns about mistakes in rules that break nothing at once. A rule that reads a clock or `Math.random` works on one node,
 * and only shows as jitter under prediction, or as a desync when a second node joins. A rule may also read them just to
 * log or to measure, so these are not errors. `Math.sin` and its like show only when two JavaScript engines meet.
 */
// oxlint-disable no-restricted-globals -- They are watched here, not read.
import * as Maths from "../core/data/Maths.ts"
import { commandsOf } from "../core/room/Commands.ts"
import { writtenName } from "../core/room/context/RuleNames.ts"
import type { AnyGame } from "./Game.ts"
import { framesOf, type Rule, wrapRules } from "./Mutations.ts"

const differs = "Nodes and predicting clients each get a different result."

/** The functions whose precision the language leaves to each engine. */
const inexact =
  "acos acosh asin asinh atan atan2 atanh cbrt cos cosh exp expm1 hypot log log10 log1p log2 pow sin sinh tan tanh"
    .split(" ")

const adviceOn = (name: string): string =>
  `Its last digits differ between JavaScript engines, so nodes can drift apart. ${
    name in Maths
      ? `Use Maths.${name} from hostless/games`
      : name === "hypot"
      ? "Use Math.sqrt(x * x + y * y)"
      : "Use a table, or compute it with Maths from hostless/games"
  } instead.`

/** An interrupted rule skips `finally`, so its traps are still set when the next rule runs. */
const restores: Array<() => void> = []

const removeTraps = (): void => {
  while (restores.length > 0) restores.pop()!()
}

/** Returns a function that runs a rule, and calls `onCall` whenever that uses a clock, `Math.random` or inexact maths. */
const trapping = (
  { context }: AnyGame,
  onCall: (source: string, advice: string) => void
): (run: () => unknown) => unknown => {
  const useTicks = `${differs} ${context ? "Use ctx.now or a timer" : "Count ticks in the state"} instead.`
  const useSeed = `${differs} ${
    context ? "Use ctx.random" : "Keep a generator from Random.make(seed) in the state"
  } instead.`
  const calls = (source: string, advice: string): ProxyHandler<Rule> => ({
    apply: (original, self, given) => {
      onCall(source, advice)
      return Reflect.apply(original, self, given)
    }
  })
  const currentDate: ProxyHandler<DateConstructor> = {
    construct: (original, given, derived) => {
      if (given.length === 0) onCall("new Date()", useTicks)
      return Reflect.construct(original, given, derived)
    }
  }
  const random = calls("Math.random()", useSeed)
  const date = calls("Date.now()", useTicks)
  const uptime = calls("performance.now()", useTicks)
  const maths = inexact.map((name) => [Math, name, calls(`Math.${name}()`, adviceOn(name))] as const)
  return (run) => {
    removeTraps()
    // They are looked up for each call, because a test may have replaced them since the last.
    const traps: ReadonlyArray<readonly [object, string, ProxyHandler<never>]> = [
      ...maths,
      [Math, "random", random],
      [Date, "now", date],
      [performance, "now", uptime],
      [globalThis, "Date", currentDate]
    ]
    for (const [owner, key, handler] of traps) {
      const original = Reflect.get(owner, key)
      restores.push(() => Reflect.set(owner, key, original))
      Reflect.set(owner, key, new Proxy(original, handler))
    }
    try {
      return run()
    } finally {
      removeTraps()
    }
  }
}

/** The same game, whose rules report each mistake once. */
export const warning = (game: AnyGame, warn: (message: string) => void): AnyGame => {
  const reported = new Set<string>()
  const watched = (name: string, rule: Rule): Rule => {
    const warnings: Array<readonly [mistake: string, message: string]> = []
    const note = (mistake: string, rest: () => string): void => {
      if (!reported.has(mistake) && !warnings.some(([one]) => one === mistake)) {
        warnings.push([mistake, mistake + rest()])
      }
    }
    const trapped = trapping(game, (source, advice) =>
      note(`${writtenName(game, name)} calls ${source}`, () => {
        // The first four frames are this function, `note`, `onCall` and the trap.
        const line = framesOf(new Error())[4] ?? "at an unknown line"
        return `, ${line}. ${advice}`
      }))
    return (...given) => {
      warnings.length = 0
      const result = trapped(() => rule(...given))
      const [lost] = commandsOf(result).length > 0 ? Object.keys(result as object) : []
      if (lost !== undefined) {
        note(
          `${name} sets ${lost} on the result of a command`,
          () => ", which has no effect. Change the state first, as in announce({ ...state, score: 1 }, event)."
        )
      }
      // Logging may read the clock, so it waits until the traps are gone.
      for (const [mistake, message] of warnings.splice(0)) {
        reported.add(mistake)
        warn(message)
      }
      return result
    }
  }
  return { ...wrapRules(game, watched), initial: watched("initial", game.initial.bind(game) as Rule) }
}
