/**
 * Slow cases in a file of another suite. The long suite runs these cases, and none of the file's others. For
 * repetitions, see soak.ts.
 */
import { describe } from "vitest"
import { slowGroup } from "../../.ci/suites.js"

/** Defines cases that run only in the long suite. */
export const rarely = (define: () => void): void => {
  if (process.env["TEST_LONG"] === "true") describe(slowGroup, define)
}

/** Wraps `it`, or a function like it, so that the case runs only in the long suite: `slow(it)("…", …)`. */
export const slow = <Args extends Array<unknown>>(define: (...args: Args) => unknown) => (...args: Args): void =>
  rarely(() => void define(...args))

/** Like `it.for`, but all rows after the first run only in the long suite: `firstRowInCi(it)(rows)("…", …)`. */
export const firstRowInCi = <For>(define: { readonly for: For }): For =>
  ((rows: ReadonlyArray<unknown>) => (...rest: ReadonlyArray<unknown>) => {
    define.for(rows.slice(0, 1))(...rest)
    rarely(() => define.for(rows.slice(1))(...rest))
  }) as For
