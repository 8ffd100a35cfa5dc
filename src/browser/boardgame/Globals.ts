/**
 * A boardgame.io game runs on one server, so it may read `Date` and `Math.random`. Here every node runs it, and all must get
 * the same results. While the game's code runs, both therefore come from the room's log.
 */
// oxlint-disable no-restricted-globals -- The clock is replaced here, not read.
import { replace, restore } from "../../core/host/faults/Replacements.ts"

export interface Globals {
  /** Since 1970. */
  readonly dateMs: number
  readonly random: () => number
}

export const withGlobals = <A>({ dateMs, random }: Globals, run: () => A): A => {
  // A rule that was interrupted while its process was paused begins again.
  restore()
  const stopped = new Proxy(Date, {
    apply: (original) => new original(dateMs).toString(),
    construct: (original, given, derived) => Reflect.construct(original, given.length === 0 ? [dateMs] : given, derived)
  })
  replace(Date, "now", () => dateMs)
  replace(globalThis, "Date", stopped)
  replace(Math, "random", random)
  try {
    return run()
  } finally {
    restore()
  }
}
