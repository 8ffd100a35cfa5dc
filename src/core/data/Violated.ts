/**
 * The state machines describe their broken invariants with a function named `invariants`. Tests and the simulator call it
 * after every step, and production never does (see `services/node/Invariants.ts`).
 */

/** Takes each invariant's description and whether it holds. Returns the descriptions of those that do not. */
export const violated = (invariants: Readonly<Record<string, boolean>>): ReadonlyArray<string> =>
  Object.keys(invariants).filter((description) => !invariants[description])

/** Whether no number is lower than the one before it. */
export const isAscending = (numbers: ReadonlyArray<number>): boolean =>
  numbers.every((number, at) => at === 0 || numbers[at - 1]! <= number)

export const areDistinct = (values: ReadonlyArray<unknown>): boolean => new Set(values).size === values.length
