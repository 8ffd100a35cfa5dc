import { listed, words } from "../words/words.ts"

/** A sentence saying that these nodes are overloaded. */
export const slowness = (names: ReadonlyArray<string>): string =>
  names.length === 1
    ? words.machines.slow(names[0]!)
    : words.machines.slowOnes(listed(names))
