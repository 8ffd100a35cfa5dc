/** Repetitions and fresh seeds. `npm run soak` runs the test files that import this module. */

/** Chooses the size of a repetition or a search: `scripted` in the suites, and `soak` in `npm run soak`. */
export const soaked = <A>(scripted: A, soak: A): A => process.env["TEST_SOAK"] === "true" ? soak : scripted

/** Consecutive seeds, starting with that of this run. */
export const freshSeeds = (count: number): ReadonlyArray<number> =>
  Array.from({ length: count }, (_, index) => Number(process.env["TEST_SEED"] ?? 1) + index)

/** The `scripted` seeds in the suites, and `count` fresh ones in `npm run soak`. */
export const seedsOr = (scripted: ReadonlyArray<number>, count: number): ReadonlyArray<number> =>
  soaked(scripted, freshSeeds(count))
