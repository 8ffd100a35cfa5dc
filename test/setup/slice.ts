/** Selects the slice of slow cases that `.ci/run` picked for a commit. Elsewhere it selects all of them. */
const slice = process.env["LONG_SLICE"]

/** `parts` is the number of slices. */
export const sliceOf = <A>(items: ReadonlyArray<A>, parts: number): ReadonlyArray<A> =>
  slice === undefined ? items : items.filter((_, index) => index % parts === Number(slice) % parts)

/** The size of a scenario that cannot be sliced: `short` for a commit, and `full` elsewhere. */
export const shortened = <A>(short: A, full: A): A => slice === undefined ? full : short
