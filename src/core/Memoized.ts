/** Returns a function that repeats its last result while it gets the very same arguments. */
export const memoized = <Args extends ReadonlyArray<unknown>, A>(
  compute: (...args: Args) => A
): (...args: Args) => A => {
  let last: { readonly args: Args; readonly result: A } | null = null
  return (...args) => {
    if (last === null || args.some((arg, at) => arg !== last?.args[at])) last = { args, result: compute(...args) }
    return last.result
  }
}
