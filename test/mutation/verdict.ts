/** Decides whether a mutant's scenario catches it. */
import type { Finding } from "./Mutant.ts"

/** A scenario that shows nothing in this many variations has let its mutant survive. */
export const variations = 20

export interface Verdict {
  readonly isCaught: boolean
  readonly detail: string
}

/** Runs one variation with the mutation switched on or off, and returns its finding. */
export type Run = (variation: number, isMutated: boolean) => Finding

/** A mutant is caught if some variation gives the expected finding, and the unmutated code passes that variation. */
export const judge = async (run: Run, caughtBy: RegExp): Promise<Verdict> => {
  let other: string | null = null
  for (let variation = 0; variation < variations; variation++) {
    const finding = await run(variation, true)
    if (finding === null || !caughtBy.test(finding)) {
      other ??= finding
      continue
    }
    const unmutated = await run(variation, false)
    return unmutated === null
      ? { isCaught: true, detail: `variation ${variation}: ${finding}` }
      : { isCaught: false, detail: `the unmutated code fails variation ${variation} too: ${unmutated}` }
  }
  const found = other === null ? "no finding" : `expected ${caughtBy}, but found only "${other}"`
  return { isCaught: false, detail: `survived ${variations} variations: ${found}` }
}

/** Runs the first `count` variations both ways, to show how little the scenario depends on luck. */
export const survey = async (run: Run, caughtBy: RegExp, count: number): Promise<Verdict> => {
  const all: Array<readonly [string | null, string | null]> = []
  while (all.length < count) all.push([await run(all.length, true), await run(all.length, false)])
  const marks = all.map(([finding]) => finding === null ? "." : caughtBy.test(finding) ? "x" : "?").join("")
  const failing = all.findIndex(([, unmutated]) => unmutated !== null)
  return failing >= 0
    ? { isCaught: false, detail: `${marks} the unmutated code fails variation ${failing}: ${all[failing]![1]}` }
    : { isCaught: marks.includes("x"), detail: `${marks} ${all.find(([finding]) => finding !== null)?.[0] ?? ""}` }
}
