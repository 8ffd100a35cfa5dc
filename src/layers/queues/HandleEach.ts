/** Whoever handles what waits in a queue. */
import { Effect } from "effect"
import { organ, repeatedly } from "../../services/Organs.ts"

/** As `Effect.forEach` that discards; one item, as there nearly always is, costs no loop. */
export const inOrder = <A>(
  all: ReadonlyArray<A>,
  handle: (item: A) => Effect.Effect<unknown>
): Effect.Effect<unknown> => all.length === 1 ? handle(all[0]!) : Effect.forEach(all, handle, { discard: true })

/** Has all that is taken handled, one after the other, until the scope ends. */
export const handleEach = <A>(
  name: string,
  take: Effect.Effect<ReadonlyArray<A>>,
  handle: (item: A) => Effect.Effect<unknown>
) => organ(`what takes ${name}`, repeatedly(Effect.flatMap(take, (all) => inOrder(all, handle))))

/**
 * For plain callbacks that come too often for a fiber each: one organ runs their effects in order. An effect that finds `capacity`
 * others waiting is dropped.
 */
export const queued = (name: string, capacity: number) =>
  Effect.suspend(() => {
    const waiting: Array<Effect.Effect<unknown>> = []
    const work = Effect.unsafeMakeLatch(false)
    const take = Effect.map(work.await, () => {
      work.unsafeClose()
      return waiting.splice(0)
    })
    return Effect.as(handleEach(name, take, (effect) => effect), (effect: Effect.Effect<unknown>): void => {
      if (waiting.length < capacity) waiting.push(effect)
      work.unsafeOpen()
    })
  })
