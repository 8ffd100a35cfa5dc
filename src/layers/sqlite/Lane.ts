/** Limits how many requests a storage has in flight. */
import { Effect } from "effect"

export type Lane = <A, E>(start: (finish: (outcome: Effect.Effect<A, E>) => void) => void) => Effect.Effect<A, E>

/**
 * Runs up to `width` requests at once, in order. One that its caller abandons is dropped if it is still waiting, and
 * otherwise keeps its slot until it finishes, so retries cannot pile up in the storage.
 */
export const make = (width: number): Lane => {
  const waiting = new Set<() => void>()
  let running = 0
  const startNext = (): void => {
    const [next] = waiting
    if (next === undefined) return
    waiting.delete(next)
    next()
  }
  return (start) =>
    Effect.async((resume) => {
      const run = (): void => {
        running++
        start((outcome) => {
          running--
          startNext()
          resume(outcome)
        })
      }
      if (running < width) return run()
      waiting.add(run)
      return Effect.sync(() => waiting.delete(run))
    })
}
