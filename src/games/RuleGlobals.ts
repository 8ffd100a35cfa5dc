/** Every node runs a rule, and all must get the same result. While it runs, `Date` and `Math.random` therefore come from the log. */
// oxlint-disable no-restricted-globals, no-restricted-properties -- They are replaced here, not read.
import { replace, scoped } from "../core/host/faults/Replacements.ts"

export interface Globals {
  /** Since 1970. Null in a committed game, which has no clock. */
  readonly dateMs: (() => number) | null
  readonly random: () => number
}

export const withGlobals = <A>({ dateMs, random }: Globals, run: () => A): A => {
  const { now: ownNow } = Date
  const { random: ownRandom } = Math
  // A library that is first loaded by a rule may keep these functions.
  let isRunning = true
  const now = (): number => {
    if (!isRunning) return ownNow()
    if (dateMs !== null) return dateMs()
    throw new TypeError("A committed game has no clock, so its rules cannot read Date. Send the time with the move.")
  }
  const stopped = new Proxy(Date, {
    apply: (original) => new original(now()).toString(),
    construct: (original, given, derived) => Reflect.construct(original, given.length === 0 ? [now()] : given, derived),
    get: (original, key) => key === "now" && dateMs === null ? now : Reflect.get(original, key)
  })
  try {
    return scoped(() => {
      // A logger that has kept the original `Date` must not make a committed rule fail.
      if (dateMs !== null) replace(Date, "now", now)
      replace(globalThis, "Date", stopped)
      replace(Math, "random", () => isRunning ? random() : ownRandom())
      return run()
    })
  } finally {
    isRunning = false
  }
}
