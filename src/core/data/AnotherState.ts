/** Notices a function that should change its argument in place, but returns a changed copy. */
import { isContainer } from "./StateHash.ts"

/** Whether a rule has returned something like its state that is no part of it. An arrow function may return any part. */
export const isAnotherState = (returned: unknown, state: object): boolean => {
  if (!isContainer(returned) || !Object.keys(state).every((key) => key in returned)) return false
  const parts = new Set<object>([state])
  for (const part of parts) {
    if (part === returned) return false
    for (const inner of Object.values(part)) if (isContainer(inner)) parts.add(inner)
  }
  return true
}
