/** Runs the schedule of one seed to its end. */
import { calm } from "./Calm.ts"
import type { Counts } from "./Machine.ts"
import { Schedule } from "./Schedule.ts"
import { Violation } from "./Violation.ts"

/** Steps under faults. */
const stepsMax = 8_000

export interface Finding {
  readonly promise: string
  readonly detail: string
}

export interface Ran {
  readonly finding: Finding | null
  readonly counts: Counts
}

/** Returns the violation that `steps` throws, if any. An exception from the core counts as one too. */
export const findingOf = (steps: () => void): Finding | null => {
  try {
    steps()
    return null
  } catch (error) {
    if (error instanceof Violation) return { promise: error.promise, detail: error.detail }
    return { promise: "no invariant of the core breaks", detail: String(error) }
  }
}

export const run = (seed: number): Ran => {
  const schedule = new Schedule(seed)
  const finding = findingOf(() => {
    schedule.run(200 + schedule.below(stepsMax - 199))
    calm(schedule)
  })
  return { finding, counts: schedule.counts }
}
