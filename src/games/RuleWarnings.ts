/**
 * Warns about mistakes in rules that break nothing at once. A rule that reads a clock or `Math.random` works on one node,
 * and only shows as jitter under prediction, or as a desync when a second node joins. A rule may also read them just to
 * log or to measure, so these are not errors. `Math.sin` and its like show only when two JavaScript engines meet. A rule that
 * changes the state gets its own `Date` and `Math.random`, and so never reaches the traps for those.
 */
// oxlint-disable no-restricted-globals -- They are watched here, not read.
import * as Maths from "../core/data/Maths.ts"
import { replace, scoped } from "../core/host/faults/Replacements.ts"
import type { AnyGame } from "./Game.ts"
import { framesOf, type Rule, wrapRules } from "./Mutations.ts"
import * as TwinChecks from "./twin/TwinChecks.ts"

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

/** Returns a function that runs a rule, and calls `onCall` whenever that uses a clock, `Math.random` or inexact maths. */
const trapping = (
  onCall: (source: string, advice: string) => void
): (run: () => unknown) => unknown => {
  const useTicks = `${differs} Use ctx.now or a timer instead.`
  const useSeed = `${differs} Use ctx.random instead.`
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
    // They are looked up for each call, because a test may have replaced them since the last.
    const traps: ReadonlyArray<readonly [object, string, ProxyHandler<never>]> = [
      ...maths,
      [Math, "random", random],
      [Date, "now", date],
      [performance, "now", uptime],
      [globalThis, "Date", currentDate]
    ]
    return scoped(() => {
      for (const [owner, key, handler] of traps) replace(owner, key, new Proxy(Reflect.get(owner, key), handler))
      return run()
    })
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
    const trapped = trapping((source, advice) =>
      note(`${name} calls ${source}`, () => {
        // The first four frames are this function, `note`, `onCall` and the trap.
        const line = framesOf(new Error())[4] ?? "at an unknown line"
        return `, ${line}. ${advice}`
      })
    )
    return (...given) => {
      warnings.length = 0
      const result = trapped(() => rule(...given))
      // Logging may read the clock, so it waits until the traps are gone.
      for (const [mistake, message] of warnings.splice(0)) {
        reported.add(mistake)
        warn(message)
      }
      return result
    }
  }
  const initial = watched("lobby.setup", game.initial as Rule)
  return TwinChecks.checking({ ...wrapRules(game, watched), initial }, warn)
}
