/** Scripted cases of a quick file that only `npm run test:long` runs. For repetitions, see soak.ts. */
const isLong = process.env["TEST_LONG"] === "true"

export const often = <A>(short: A, long: A): A => isLong ? long : short

/** Defines extra cases that run only in the long tests. */
export const rarely = (define: () => void): void => {
  if (isLong) define()
}

/** Wraps `it`, or a function like it, so that the case runs only in the long tests: `slow(it)("…", …)`. */
export const slow = <Args extends Array<unknown>>(define: (...args: Args) => unknown) => (...args: Args): void =>
  rarely(() => define(...args))
