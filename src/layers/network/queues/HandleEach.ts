/** Helpers for consuming queues. */
import { Effect } from "effect"
import { repeatedly, supervised } from "../../../services/node/Supervisor.ts"

/** Like `Effect.forEach` with `discard`, with a fast path for the usual case of one item. */
export const inOrder = <A>(
  all: ReadonlyArray<A>,
  handle: (item: A) => Effect.Effect<unknown>
): Effect.Effect<unknown> => all.length === 1 ? handle(all[0]!) : Effect.forEach(all, handle, { discard: true })

/** Starts a supervised fiber that handles every item from `take` in order, until the scope closes. */
export const handleEach = <A>(
  name: string,
  take: Effect.Effect<ReadonlyArray<A>>,
  handle: (item: A) => Effect.Effect<unknown>
) => supervised(`handler for ${name}`, repeatedly(Effect.flatMap(take, (all) => inOrder(all, handle))))

/**
 * Runs effects submitted by plain callbacks in order on one supervised fiber, which is cheaper than a fiber each. An
 * effect is dropped if `capacity` others are already waiting. `isIdle` tells whether all have finished.
 */
export const queued = (name: string, capacity: number) =>
  Effect.suspend(() => {
    const waiting: Array<Effect.Effect<unknown>> = []
    const work = Effect.unsafeMakeLatch(false)
    let isRunning = false
    const take = Effect.suspend(() => {
      isRunning = false
      return Effect.map(work.await, () => {
        isRunning = true
        work.unsafeClose()
        return waiting.splice(0)
      })
    })
    const submit = (effect: Effect.Effect<unknown>): void => {
      if (waiting.length < capacity) waiting.push(effect)
      work.unsafeOpen()
    }
    const isIdle = (): boolean => !isRunning && waiting.length === 0
    return Effect.as(handleEach(name, take, (effect) => effect), Object.assign(submit, { isIdle }))
  })
